package kv.daemon.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import kv.member.log.Log;
import kv.member.log.Logging;

/// Ends the process if one of its threads cannot be started.
///
/// The JDK and the libraries start threads on demand too. Some of them swallow the error and never
/// try again, so the process could stay alive without a part of its work. Java's
/// `ExitOnOutOfMemoryError` does not cover threads. Only the event `ResourceExhausted` of the JVM
/// Tool Interface reports all failures, so this subscribes to it.
public final class ThreadShortage {

    /// The exit code after a failed thread start. Java uses the same code when the heap is full.
    public static final int EXIT_CODE = 3;

    private static final Log LOG = Log.of(ThreadShortage.class);
    private static final CompletableFuture<Void> THREAD_START_FAILED = new CompletableFuture<>();

    // From jni.h and jvmti.h: indexes in the tables of functions, and constants.
    private static final int GET_ENV = 6;
    private static final int SET_EVENT_NOTIFICATION_MODE = 1;
    private static final int SET_EVENT_CALLBACKS = 121;
    private static final int ADD_CAPABILITIES = 141;
    private static final int JVMTI_VERSION_1_2 = 0x3001_0200;
    private static final int JVMTI_ENABLE = 1;
    private static final int EVENT_FIRST = 50;
    private static final int EVENT_RESOURCE_EXHAUSTED = 80;
    private static final int RESOURCE_EXHAUSTED_THREADS = 4;
    private static final long CAN_GENERATE_RESOURCE_EXHAUSTION_THREADS_EVENTS = 1L << 40;

    /// Calls any native function with up to four integer or pointer arguments. A function with
    /// fewer parameters ignores the extra arguments.
    private final MethodHandle nativeCall;

    @SuppressWarnings("restricted")
    private ThreadShortage() {
        nativeCall = Linker.nativeLinker().downcallHandle(
                FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG));
    }

    /// Subscribes to failed thread starts, on a new thread that then waits to end the process. Call
    /// it once.
    ///
    /// @param exitCode supplies the exit code when the process must end
    public static void watch(IntSupplier exitCode) {
        Thread.ofPlatform().daemon().name("kvd-shortage").start(() -> {
            try (Arena arena = Arena.ofConfined()) {
                new ThreadShortage().subscribe(arena);
            } catch (Throwable e) {
                LOG.warn("a lack of threads may go unnoticed", "error", e);
                return;
            }
            THREAD_START_FAILED.join();
            exit(exitCode.getAsInt());
        });
    }

    /// Ends the process at once. An orderly stop and the shutdown hooks would need new threads.
    private static void exit(int code) {
        try {
            LOG.fatal("stopping because a thread cannot be started", "exit-code", code,
                    "next-step", "raise the limit of threads (TasksMax, pids.max, ulimit -u), or"
                            + " give the process more memory");
            Logging.flush();
        } finally {
            CLibrary.exitAtOnce(code);
        }
    }

    @SuppressWarnings("restricted")
    private void subscribe(Arena arena) throws Throwable {
        MemorySegment result = arena.allocate(JAVA_LONG);
        Path jvm = Path.of(System.getProperty("java.home"), "lib", "server",
                System.mapLibraryName("jvm"));
        requireSuccess((int) nativeCall.invokeExact(SymbolLookup.libraryLookup(jvm, Arena.global())
                .findOrThrow("JNI_GetCreatedJavaVMs"), result.address(), 1L, 0L, 0L));
        call(result.get(JAVA_LONG, 0), GET_ENV, result.address(), JVMTI_VERSION_1_2);
        long jvmti = result.get(JAVA_LONG, 0);

        call(jvmti, ADD_CAPABILITIES, arena.allocateFrom(
                JAVA_LONG, CAN_GENERATE_RESOURCE_EXHAUSTION_THREADS_EVENTS, 0).address(), 0);
        int event = EVENT_RESOURCE_EXHAUSTED - EVENT_FIRST;
        MemorySegment callbacks = arena.allocate(ADDRESS, event + 1);
        var signature = FunctionDescriptor.ofVoid(JAVA_LONG, JAVA_LONG, JAVA_INT);
        callbacks.setAtIndex(ADDRESS, event, Linker.nativeLinker().upcallStub(
                MethodHandles.lookup().findStatic(
                        ThreadShortage.class, "onExhausted", signature.toMethodType()),
                signature, Arena.global()));
        call(jvmti, SET_EVENT_CALLBACKS, callbacks.address(), callbacks.byteSize());
        call(jvmti, SET_EVENT_NOTIFICATION_MODE, JVMTI_ENABLE, EVENT_RESOURCE_EXHAUSTED);
    }

    /// Calls a function of a JNI or JVMTI interface by its index in the function table.
    private void call(long self, int function, long first, long second) throws Throwable {
        long table = read(self);
        requireSuccess((int) nativeCall.invokeExact(MemorySegment.ofAddress(
                read(table + function * ADDRESS.byteSize())), self, first, second, 0L));
    }

    @SuppressWarnings("restricted")
    private static long read(long address) {
        return MemorySegment.ofAddress(address).reinterpret(Long.BYTES).get(JAVA_LONG, 0);
    }

    private static void requireSuccess(int status) {
        if (status != 0) {
            throw new IllegalStateException("the JVM Tool Interface has returned " + status);
        }
    }

    /// The JVMTI callback. It runs on the thread that failed to start another, which may hold any
    /// lock. So it only wakes the thread that ends the process.
    private static void onExhausted(long jvmti, long jni, int flags) {
        if ((flags & RESOURCE_EXHAUSTED_THREADS) != 0) {
            THREAD_START_FAILED.complete(null);
        }
    }
}
