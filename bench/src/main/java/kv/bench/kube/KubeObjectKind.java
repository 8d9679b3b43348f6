package kv.bench.kube;

/// The kinds of Kubernetes objects that the load writes.
public enum KubeObjectKind {
    /// The lease objects of 1,000 nodes, each renewed every ten seconds.
    LEASES(1000),
    /// ConfigMaps of 2 to 20 KB.
    CONFIGMAPS(500),
    /// Kubernetes events. Each is written once, and expires with an etcd lease.
    EVENTS(0);

    /// Number of objects that are updated round-robin; 0 if each write creates a new object.
    final int objectCount;

    KubeObjectKind(int objectCount) {
        this.objectCount = objectCount;
    }

    /// The size of an object's value in bytes, which is the same for every write of that object.
    int valueBytes(long number) {
        return switch (this) {
            case LEASES -> 480;
            case CONFIGMAPS -> 2000 + (int) (number * 7919 % 18_001);
            case EVENTS -> 600;
        };
    }
}
