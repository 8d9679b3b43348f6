package kv.net;

/// Threads for work that mostly waits for the network or for other threads.
///
/// They are virtual from Java 24 on. Before that, a virtual thread that waits in or for a
/// `synchronized` block keeps its carrier. With one processor, one such thread of kvd, of a library
/// or of the embedding program would stop all others, including those that it waits for.
public final class WaitingThreads {

    private static final boolean MONITORS_PIN = Runtime.version().feature() < 24;

    private WaitingThreads() {
    }

    /// Creates a builder of daemon threads.
    public static Thread.Builder builder() {
        return MONITORS_PIN ? Thread.ofPlatform().daemon().name("kvd-waiting") : Thread.ofVirtual();
    }

    /// Runs a task on a new thread.
    public static void start(Runnable task) {
        builder().start(task);
    }
}
