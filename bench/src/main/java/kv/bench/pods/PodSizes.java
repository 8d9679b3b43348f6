package kv.bench.pods;

import java.util.SplittableRandom;

/// The sizes of the pods. Each pod keeps its size, so that a list can be checked.
enum PodSizes {
    /// All have 15 KB.
    EQUAL,
    /// From 100 bytes to 1 MB, and 15 KB on average.
    MIXED;

    /// The help of the option that selects them.
    static final String HELP = "Sizes of the pods: equal (15 KB), or mixed (100 bytes to 1 MB).";

    /// Of each 100 pods, so many are small and so many are medium. The last one is large.
    private static final int SMALL = 60;
    private static final int MEDIUM = 39;

    int bytes(int pod) {
        if (this == EQUAL) {
            return Inventory.POD_BYTES;
        }
        SplittableRandom random = new SplittableRandom(pod);
        int place = pod % (SMALL + MEDIUM + 1);
        if (place < SMALL) {
            return random.nextInt(100, 4_000);
        }
        return place < SMALL + MEDIUM
                ? random.nextInt(4_000, 38_500) : random.nextInt(100_000, 1_000_000);
    }
}
