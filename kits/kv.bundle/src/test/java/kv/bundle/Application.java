package kv.bundle;

import java.io.IOException;
import java.net.ProxySelector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.logging.Logger;
import kv.server.Kvd;

/// A test program that starts and stops several servers in sequence. It prints the time and memory
/// of each start, and the threads, file descriptors and global state left behind in the JVM. Its
/// arguments are a folder, and `bundle` or `embedded`.
final class Application {

    private static final int START_COUNT = 4;
    private static final int FIRST_START_WITH_TLS = 3;
    private static final long THREAD_JOIN_TIMEOUT_MS = 10_000;

    private Application() {
    }

    @SuppressWarnings("try")
    public static void main(String[] arguments) throws Exception {
        List<Object> before = globalState();
        Set<Thread> threads = Thread.getAllStackTraces().keySet();
        List<Integer> descriptors = new ArrayList<>();
        for (int i = 1; i <= START_COUNT; i++) {
            long startNs = System.nanoTime();
            List<String> flags = flags(Path.of(arguments[0], "m" + i), i >= FIRST_START_WITH_TLS);
            try (var server = arguments[1].equals("bundle")
                    ? startBundled(flags) : startEmbedded(flags)) {
                System.out.printf("start %d%s: %d ms, %s%n", i,
                        i >= FIRST_START_WITH_TLS ? " (TLS)" : "",
                        (System.nanoTime() - startNs) / 1_000_000, residentMemory());
            }
            descriptors.add(openDescriptors());
        }
        System.out.println("descriptors added by the last start: "
                + Math.max(0, descriptors.getLast() - descriptors.get(START_COUNT - 2)));
        List<String> left = new ArrayList<>();
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (!threads.contains(thread) && !isSharedJdkThread(thread)) {
                thread.join(THREAD_JOIN_TIMEOUT_MS);
                left.addAll(thread.isAlive() ? List.of(thread.getName()) : List.of());
            }
        }
        System.out.println("threads left: " + left);
        List<Object> changed = globalState();
        changed.removeAll(before);
        System.out.println("state changed: " + changed);
    }

    private static AutoCloseable startBundled(List<String> flags) {
        KvdServer server = KvdServer.builder().arguments(flags).start();
        server.ready().join();
        return server;
    }

    private static AutoCloseable startEmbedded(List<String> flags) {
        Kvd server = Kvd.builder().arguments(flags).flag("storage-engine", "heap").start();
        server.ready().join();
        return server;
    }

    private static List<String> flags(Path directory, boolean tls) {
        String client = (tls ? "https" : "http") + "://127.0.0.1:0";
        String peer = "http://127.0.0.1:0";
        return List.of("--data-dir=" + directory, "--auto-tls=" + tls,
                "--listen-metrics-urls=" + peer, "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client, "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer, "--initial-cluster=default=" + peer);
    }

    private static int openDescriptors() {
        return Path.of("/dev/fd").toFile().list().length;
    }

    private static String residentMemory() throws IOException {
        Path status = Path.of("/proc/self/status");
        return Files.notExists(status) ? "memory unknown" : Files.readString(status)
                .replaceFirst("(?s).*VmRSS:\\s*(.*?)\n.*", "$1 resident");
    }

    /// Whether a thread is one of the daemon threads that the JDK starts on first use, for the
    /// whole JVM.
    private static boolean isSharedJdkThread(Thread thread) {
        return thread.isDaemon() && thread.getName().matches(
                "ForkJoinPool.*|VirtualThread-.*|.*-Poller|Cleaner-.*|process reaper.*"
                        + "|CompletableFutureDelayScheduler"); // the timer of Java 21
    }

    private static List<Object> globalState() {
        Map<Object, Object> properties = new TreeMap<>(System.getProperties());
        properties.remove("user.timezone"); // Java sets it on first use
        List<Object> state = new ArrayList<>(properties.entrySet());
        state.addAll(Arrays.asList(List.of(Security.getProviders()), System.out, System.err,
                Thread.getDefaultUncaughtExceptionHandler(), ProxySelector.getDefault(),
                Thread.currentThread().getContextClassLoader()));
        for (String name : List.of("", "kv")) {
            Logger logger = Logger.getLogger(name);
            state.add(name + " " + logger.getLevel() + List.of(logger.getHandlers()));
        }
        return state;
    }
}
