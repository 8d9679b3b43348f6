package kv.bench.kube;

/// The kinds of objects that the load writes.
public enum Kind {
    /// The lease objects of 1,000 nodes, each renewed every ten seconds.
    LEASES(1000),
    /// Objects of 2 to 20 KB.
    CONFIGMAPS(500),
    /// Each is written once, and expires with a lease of the server.
    EVENTS(0);

    /// Number of objects that are written in turn.
    final int objects;

    Kind(int objects) {
        this.objects = objects;
    }

    /// The size of an object's value. An object keeps its size.
    int bytes(long number) {
        return switch (this) {
            case LEASES -> 480;
            case CONFIGMAPS -> 2000 + (int) (number * 7919 % 18_001);
            case EVENTS -> 600;
        };
    }
}
