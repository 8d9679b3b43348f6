package kv.daemon.process;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;

/// Receives datagrams on a Unix socket, as a service manager does.
final class DatagramReceiver implements AutoCloseable {

    private static final int AF_UNIX = 1;
    private static final int SOCK_DGRAM = 2;
    private static final int MAX_BYTES = 1_000;
    private static final int DONT_WAIT = 0x40;
    private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT;

    private final int socket;

    /// @param address the path of a file, or `@` followed by an abstract name
    DatagramReceiver(String address) throws Throwable {
        socket = (int) bind("socket", FunctionDescriptor.of(INT, INT, INT, INT))
                .invokeExact(AF_UNIX, SOCK_DGRAM, 0);
        boolean file = address.startsWith("/");
        byte[] path = (file ? address + "\0" : "\0" + address.substring(1))
                .getBytes(StandardCharsets.UTF_8);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment name = arena.allocate(2 + path.length, 2);
            name.set(ValueLayout.JAVA_SHORT, 0, (short) AF_UNIX);
            MemorySegment.copy(path, 0, name, ValueLayout.JAVA_BYTE, 2, path.length);
            int failed = (int) bind("bind",
                    FunctionDescriptor.of(INT, INT, ValueLayout.ADDRESS, INT))
                    .invokeExact(socket, name, (int) name.byteSize());
            if (failed != 0) {
                throw new IOException("cannot bind " + address);
            }
        }
    }

    /// Returns the next datagram, which must have arrived already; empty if there is none.
    String next() throws Throwable {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment text = arena.allocate(MAX_BYTES);
            long length = (long) bind("recv", FunctionDescriptor.of(ValueLayout.JAVA_LONG, INT,
                    ValueLayout.ADDRESS, ValueLayout.JAVA_LONG, INT))
                    .invokeExact(socket, text, text.byteSize(), DONT_WAIT);
            return length < 0 ? "" : new String(text.asSlice(0, length)
                    .toArray(ValueLayout.JAVA_BYTE), StandardCharsets.UTF_8);
        }
    }

    @SuppressWarnings("restricted")
    private static MethodHandle bind(String function, FunctionDescriptor type) {
        return Linker.nativeLinker().downcallHandle(
                Linker.nativeLinker().defaultLookup().find(function).orElseThrow(), type);
    }

    @Override
    public void close() {
        try {
            int unused = (int) bind("close", FunctionDescriptor.of(INT, INT)).invokeExact(socket);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
