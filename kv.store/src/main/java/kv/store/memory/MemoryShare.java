package kv.store.memory;

import java.util.Locale;

/// The purposes among which a member's memory plan divides its memory.
public enum MemoryShare {

    /// Stored data: the key index with its history, leases and their keys.
    DATA(true),
    /// Watchers with their keys.
    WATCHERS(true),
    /// Applied changes that the storage engine has not yet committed.
    BATCHES(true),
    /// Log entries in memory, and messages from and to other members.
    LOG(true),
    /// Proposals, until they are applied.
    PROPOSALS(true),
    /// Requests of clients.
    REQUESTS(true),
    /// The first bytes of requests that wait for memory.
    UNREAD(true),
    /// Responses that are being read or sent.
    RESPONSES(true),
    /// Watch events: the newest ones, and those that wait for slow clients.
    EVENTS(true),
    /// Sorting keys while an index is rebuilt.
    RECOVERY(true),
    /// Free heap that the garbage collector needs, and objects that are not counted.
    COLLECTOR(true),
    /// Direct buffers of sockets.
    BUFFERS(false),
    /// The cache of the newest values, and of those that are read repeatedly.
    VALUE_CACHE(false),
    /// The storage engine's cache.
    ENGINE_CACHE(false),
    /// The storage engine's write buffers (memtables), which are not yet flushed to files.
    ENGINE_WRITES(false),
    /// Java itself: classes, compiled code, tables of the collector, threads and malloc arenas.
    RUNTIME(false);

    private final boolean inHeap;

    MemoryShare(boolean inHeap) {
        this.inHeap = inHeap;
    }

    /// Whether this share is a part of the Java heap.
    public boolean inHeap() {
        return inHeap;
    }

    /// The name of this share in log messages and metrics.
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
