package kv.junit;

import java.net.ProxySelector;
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

/// A program that starts servers with TLS, one after the other. It prints the time of each start,
/// and what they have left behind in the JVM.
final class Application {

    private static final int STARTS = 3;
    private static final long THREAD_LIMIT_MS = 10_000;

    private Application() {
    }

    public static void main(String[] arguments) throws InterruptedException {
        List<Object> before = globalState();
        Set<Thread> threads = Thread.getAllStackTraces().keySet();
        for (int i = 1; i <= STARTS; i++) {
            long startNs = System.nanoTime();
            try (Kvd server = member(Path.of(arguments[0], "m" + i), i == STARTS).start()) {
                server.ready().join();
                System.out.printf("start %d%s: %d ms%n", i, i == STARTS ? " (first with TLS)" : "",
                        (System.nanoTime() - startNs) / 1_000_000);
            }
        }
        List<String> left = new ArrayList<>();
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (!threads.contains(thread) && !isShared(thread)) {
                thread.join(THREAD_LIMIT_MS);
                left.addAll(thread.isAlive() ? List.of(thread.getName()) : List.of());
            }
        }
        System.out.println("threads left: " + left);
        List<Object> changed = globalState();
        changed.removeAll(before);
        System.out.println("state changed: " + changed);
    }

    private static Kvd.Builder member(Path directory, boolean tls) {
        String client = (tls ? "https" : "http") + "://127.0.0.1:0";
        String peer = "http://127.0.0.1:0";
        return Kvd.builder().flag("data-dir", directory).flag("storage-engine", "heap")
                .flag("auto-tls", tls).flag("listen-metrics-urls", peer)
                .flag("listen-client-urls", client).flag("advertise-client-urls", client)
                .flag("listen-peer-urls", peer).flag("initial-advertise-peer-urls", peer)
                .flag("initial-cluster", "default=" + peer);
    }

    /// The JDK starts these daemon threads on first use, for the whole JVM.
    private static boolean isShared(Thread thread) {
        return thread.isDaemon() && thread.getName().matches(
                "ForkJoinPool.*|VirtualThread-.*|.*-Poller|Cleaner-.*|process reaper.*");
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
