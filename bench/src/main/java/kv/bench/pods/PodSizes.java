package kv.bench.pods;

import java.util.SplittableRandom;

/// The distribution of the pods' value sizes. Each pod keeps its size, so that a list can be
/// checked.
enum PodSizes {
    /// Every pod has 15 KB.
    EQUAL,
    /// Pods have from 100 bytes to 1 MB, and 15 KB on average.
    MIXED;

    /// The help text of the option `--sizes`.
    static final String HELP = "Sizes of the pods: equal (15 KB), or mixed (100 bytes to 1 MB).";

    /// The percentages of small and of medium pods. The remaining 1 % are large.
    private static final int SMALL_PERCENT = 60;
    private static final int MEDIUM_PERCENT = 39;

    int bytes(int pod) {
        if (this == EQUAL) {
            return ObjectInventory.POD_BYTES;
        }
        SplittableRandom random = new SplittableRandom(pod);
        int place = pod % (SMALL_PERCENT + MEDIUM_PERCENT + 1);
        if (place < SMALL_PERCENT) {
            return random.nextInt(100, 4_000);
        }
        return place < SMALL_PERCENT + MEDIUM_PERCENT
                ? random.nextInt(4_000, 38_500) : random.nextInt(100_000, 1_000_000);
    }
}
