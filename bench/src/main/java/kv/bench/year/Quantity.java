package kv.bench.year;

/// A use of a resource that must level off.
enum Quantity {
    /// RocksDB collects up to 32 small files for a table before it merges them.
    FILES("files", 100),
    /// The Raft log is deleted in segments of 61 MB, and MapDB's journal at 64 MB.
    LOG_MEGABYTES("logs, MB", 128),
    /// Includes RocksDB's `MANIFEST` and `LOG`, which fill up to 6 MB and then begin again.
    STORE_MEGABYTES("other files, MB", 10),
    IN_USE_MEGABYTES("space in use, MB", 2),
    DESCRIPTORS("descriptors", 100),
    /// The descriptors that do not rise and fall with the files.
    SOCKETS("sockets", 10),
    /// The idle threads of a pool end only after a while.
    THREADS("threads", 10),
    HEAP_MEGABYTES("live heap, MB", 2),
    /// Includes compiled code, which grows ever more slowly.
    RESIDENT_MEGABYTES("resident memory, MB", 32),
    METRIC_LINES("metric lines", 10),
    BACKUP_FILES("files", 10),
    BACKUP_MEGABYTES("size, MB", 2);

    private final String title;
    private final double tolerance;

    Quantity(String title, double tolerance) {
        this.title = title;
        this.tolerance = tolerance;
    }

    String title() {
        return title;
    }

    /// The rise that a run may show without a leak. The tolerance does not depend on the length of
    /// the run, so a longer run finds a slower leak.
    double tolerance() {
        return tolerance;
    }
}
