package kv.daemon.process;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/// Calls functions of the C library. Stateless; any thread. The first call takes tens of
/// milliseconds, so do not use it on a hot path.
final class CLibrary {

    private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT;
    private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG;
    private static final MemoryLayout POINTER = ValueLayout.ADDRESS;

    private static final int AF_UNIX = 1;
    private static final int SOCK_DGRAM = 2;
    private static final int SOCK_CLOEXEC = 0x80000;
    private static final int MSG_DONTWAIT = 0x40;
    private static final int FAMILY_BYTES = 2;

    private CLibrary() {
    }

    /// Restores the default action of a signal. For SIGTERM, SIGINT and SIGHUP, this is to end the
    /// process.
    static void resetSignal(int signal) {
        call(bind("signal", FunctionDescriptor.of(POINTER, INT, POINTER)),
                signal, MemorySegment.NULL);
    }

    /// Registers `function(argument)` to run when the process exits, after the JVM has shut down.
    /// Functions run in reverse order of their registration.
    ///
    /// @param function name of a C library function that takes one integer
    static void atExit(String function, int argument) {
        call(bind("__cxa_atexit", FunctionDescriptor.of(INT, POINTER, LONG, POINTER)),
                find(function), (long) argument, MemorySegment.NULL);
    }

    /// `_exit`: ends the process without running any further code.
    static void exitAtOnce(int code) {
        call(bind("_exit", FunctionDescriptor.ofVoid(INT)), code);
    }

    /// `mlockall`: locks the pages of the process in memory.
    ///
    /// @return 0 if they are locked
    static int lockMemory(int flags) {
        return (int) call(bind("mlockall", FunctionDescriptor.of(INT, INT)), flags);
    }

    /// Sends one datagram to a Unix socket.
    ///
    /// @param path the path of the socket, or an abstract socket name, which begins with a zero
    ///     byte
    /// @param waits whether to wait while the receiver's queue is full
    /// @return whether the datagram was sent
    static boolean sendDatagram(byte[] path, byte[] text, boolean waits) {
        MethodHandle send = bind("sendto",
                FunctionDescriptor.of(LONG, INT, POINTER, LONG, INT, POINTER, INT));
        int socket = (int) call(bind("socket", FunctionDescriptor.of(INT, INT, INT, INT)),
                AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
        if (socket < 0) {
            return false;
        }
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment message = arena.allocateFrom(ValueLayout.JAVA_BYTE, text);
            MemorySegment address = address(arena, path);
            return (long) call(send, socket, message, message.byteSize(), waits ? 0 : MSG_DONTWAIT,
                    address, (int) address.byteSize()) == text.length;
        } finally {
            call(bind("close", FunctionDescriptor.of(INT, INT)), socket);
        }
    }

    /// Creates a `struct sockaddr_un`. The path of a file ends with a zero byte, an abstract name
    /// does not.
    private static MemorySegment address(Arena arena, byte[] path) {
        boolean abstractName = path[0] == 0;
        MemorySegment address = arena.allocate(
                FAMILY_BYTES + path.length + (abstractName ? 0 : 1), Short.BYTES);
        address.set(ValueLayout.JAVA_SHORT, 0, (short) AF_UNIX);
        MemorySegment.copy(path, 0, address, ValueLayout.JAVA_BYTE, FAMILY_BYTES, path.length);
        return address;
    }

    private static MemorySegment find(String function) {
        return Linker.nativeLinker().defaultLookup().find(function).orElseThrow(
                () -> new UnsupportedOperationException("the C library has no " + function));
    }

    @SuppressWarnings("restricted")
    private static MethodHandle bind(String function, FunctionDescriptor type) {
        return Linker.nativeLinker().downcallHandle(find(function), type);
    }

    private static Object call(MethodHandle function, Object... arguments) {
        try {
            return function.invokeWithArguments(arguments);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
