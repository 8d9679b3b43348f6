package kv.bench.contest;

/// The calls that share a target: the highest intended ratio kvd : etcd.
public enum CallTarget {
    SERVER("any other call at the server, CPU", 0.5),
    LARGE_PUT("a put of 1 MB, CPU", 0.7),
    WRONG_LOGIN("a wrong login, CPU", 1),
    SNAPSHOT("a snapshot, CPU", 1),
    RANDOM_LIST("a list of large random values, CPU", 1.3),
    /// The ratio of release 0.10.0. RocksDB's library checks each value with a CRC in software.
    RANDOM_HASH("HashKV of large random values, CPU", 8),
    GRPC_PROXY("grpc-proxy, CPU", 1),
    GATEWAY("gateway, CPU", 1),
    SHELL("kvsh on many keys, time", 1),
    SNAPSHOT_COMMAND("snapshot commands, time", 2),
    /// Java's start takes most of the time, so there is no target.
    SHORT_COMMAND("commands on few keys, time", Double.POSITIVE_INFINITY);

    private final String title;
    private final double ratio;

    CallTarget(String title, double ratio) {
        this.title = title;
        this.ratio = ratio;
    }

    String title() {
        return title;
    }

    double ratio() {
        return ratio;
    }
}
