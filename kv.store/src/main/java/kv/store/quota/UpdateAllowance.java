package kv.store.quota;

import java.util.concurrent.atomic.AtomicIntegerArray;
import kv.store.index.Hit;

/// Lets existing keys grow a little although their prefix is far above its quota: Kubernetes
/// enlarges an object to delete it gracefully, and the size of a Lease object varies with each
/// renewal. Only kvd-apply counts; any thread reads.
///
/// The allowance of a prefix is less than 2 MiB. It is divided into buckets by the hash of the key,
/// so a key that keeps growing drains only one bucket. Buckets count applied changes, so a failed
/// comparison costs nothing, and a key that shrinks through any member gives its bytes back.
/// What a revision frees beyond the used bytes of its bucket is spread evenly over all buckets.
final class UpdateAllowance {
    private static final int BUCKETS = 256;
    /// Enough to renew a Lease object, or to mark a built-in object as deleted.
    private static final int TINY_STEP_BYTES = 32;
    /// Enough to mark a custom resource, which is JSON, as deleted.
    private static final int SMALL_STEP_BYTES = 256;

    /// The used bytes of each bucket; null while the prefix needs no allowance.
    private volatile AtomicIntegerArray buckets;
    // The revision that is being applied counts as one step, in the bucket of its first key.
    // Otherwise, moving data between keys would empty buckets without shrinking the prefix.
    private long stepRevision;
    private long stepBytes;
    private int stepBucket;
    private int usedBeforeStep;
    /// What the last step gives back to each bucket. It is subtracted from the buckets when the
    /// next step begins, because a later change of the same revision may take it again.
    private volatile long refundBytes;

    boolean hasRoom(byte[] key, long addedBytes) {
        AtomicIntegerArray current = buckets;
        int usedBytes = current == null ? 0 : current.get(bucketOf(key));
        return Math.max(0, usedBytes - refundBytes) + addedBytes <= bucketLimitFor(addedBytes);
    }

    /// Counts a put or a deletion.
    ///
    /// @param needed whether the prefix was beyond the margin of its quota before this change
    void onChange(Hit previous, Hit version, boolean needed) {
        if (version.main() != stepRevision) {
            stepRevision = version.main();
            if (needed) {
                beginStep(version.key());
            } else if (buckets != null) {
                buckets = null;
            }
        }
        if (buckets != null) {
            stepBytes += PrefixUsage.sizeOf(version) - PrefixUsage.sizeOf(previous);
            // Concurrent writes and other members can overfill a bucket. That must not take the
            // room of smaller steps.
            int maxBytes = Math.max(usedBeforeStep, bucketLimitFor(stepBytes));
            buckets.set(stepBucket, Math.clamp(usedBeforeStep + stepBytes, 0, maxBytes));
            refundBytes = Math.max(0, -(usedBeforeStep + stepBytes)) / BUCKETS;
        }
    }

    private void beginStep(byte[] key) {
        if (buckets == null) {
            buckets = new AtomicIntegerArray(BUCKETS);
        }
        if (refundBytes > 0) {
            for (int i = 0; i < BUCKETS; i++) {
                buckets.set(i, (int) Math.max(0, buckets.get(i) - refundBytes));
            }
        }
        stepBytes = 0;
        stepBucket = bucketOf(key);
        usedBeforeStep = buckets.get(stepBucket);
    }

    /// Larger steps stop earlier, so that objects that have been stopped can still be deleted.
    private static int bucketLimitFor(long addedBytes) {
        if (addedBytes <= TINY_STEP_BYTES) {
            return 7 << 10;
        }
        return addedBytes <= SMALL_STEP_BYTES ? 6 << 10 : 4 << 10;
    }

    private static int bucketOf(byte[] key) {
        return Math.floorMod(Hit.checksum(key, 0, key.length), BUCKETS);
    }
}
