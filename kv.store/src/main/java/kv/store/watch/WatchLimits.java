package kv.store.watch;

import java.util.concurrent.TimeUnit;
import kv.api.spi.memory.MemoryBudget;
import kv.store.memory.MemberMemory;
import kv.store.memory.MemoryShare;

/// Limits for watch streams.
///
/// @param fragmentBytes size above which the events of one revision are split into fragments, if
///         the watcher allows it
/// @param responseBytes maximum size of a response with several revisions
/// @param revisionBytes memory for the events of one revision with their previous pairs; a watcher
///         that would need more is canceled
/// @param waitingBytes memory for all responses that are queued for slow clients
/// @param progressNs time between two progress notifications
/// @param watchers the memory for the watchers of all streams
/// @param responses the memory for the responses of all calls
public record WatchLimits(int fragmentBytes, int responseBytes, long revisionBytes,
        long waitingBytes, long progressNs, WatcherMemory watchers, MemoryBudget responses) {

    /// etcd's interval of progress notifications.
    public static final long PROGRESS_NS = TimeUnit.MINUTES.toNanos(10);

    private static final int RESPONSE_BYTES = 1_500_000;
    /// Upper limit for `revisionBytes`: a response must fit into an array, and its length into an
    /// `int`.
    private static final long MAX_REVISION_BYTES = 1L << 30;

    /// Creates the limits of a server.
    public WatchLimits(int fragmentBytes, long progressNs, MemberMemory memory) {
        this(fragmentBytes, RESPONSE_BYTES,
                Math.min(MAX_REVISION_BYTES, memory.plannedBytes(MemoryShare.EVENTS)),
                memory.plannedBytes(MemoryShare.EVENTS), progressNs,
                new WatcherMemory(memory.budget(MemoryShare.WATCHERS), memory.watcherHoldings()),
                memory.budget(MemoryShare.RESPONSES));
    }
}
