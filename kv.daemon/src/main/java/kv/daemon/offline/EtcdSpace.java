package kv.daemon.offline;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kv.api.text.SizeText;
import kv.daemon.backup.restore.RestoreSpace;
import kv.store.file.StoreRefusal;

/// The disk space and the quota that etcd needs for a member's data. kvd's own sizes say little
/// about them, because they count compressed data.
///
/// @param logBytes the size of the log entries that the database lacks
record EtcdSpace(long databaseBytes, long logBytes) {

    private static final long MIB = 1 << 20;
    private static final long DEFAULT_QUOTA_BYTES = 2L << 30;
    private static final long LARGEST_SUGGESTED_QUOTA_BYTES = 8L << 30;
    private static final String SHRINK_ADVICE =
            "shrink the key history first, as docs/moving.md#going-back describes";

    /// Checks that the disk has room for the files.
    ///
    /// @param staging the directory into which they are written first. It need not exist; what an
    ///     interrupted run has left there will be deleted
    /// @throws StoreRefusal if it has not
    void requireIn(Path staging) throws IOException {
        File disk = RestoreSpace.nearestDirectory(staging.toAbsolutePath().getParent()).toFile();
        long neededBytes = databaseBytes + logBytes + MIB;
        long freeBytes = disk.getUsableSpace() + bytesBelow(staging);
        // Some network file systems report no sizes.
        if (disk.getTotalSpace() > 0 && freeBytes < neededBytes) {
            throw new StoreRefusal(disk.toPath(), "has " + SizeText.of(freeBytes) + " free, but"
                    + " etcd's uncompressed files need " + SizeText.of(neededBytes),
                    "free space, or write to another disk with --to-etcd, or start kvd again and "
                            + SHRINK_ADVICE + ".");
        }
    }

    private static long bytesBelow(Path directory) throws IOException {
        try (Stream<Path> files = Files.exists(directory) ? Files.walk(directory) : Stream.of()) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        }
    }

    /// Twice the database. Its pages are full, so etcd's first writes split many of them, and
    /// etcd keeps old versions until its next compaction.
    long quotaBytes() {
        return Math.ceilDiv(2 * databaseBytes, MIB) * MIB;
    }

    /// The lines that tell the operator which flags etcd needs.
    List<String> advice() {
        String remark = quotaBytes() <= DEFAULT_QUOTA_BYTES ? "; etcd's default is enough"
                : quotaBytes() <= LARGEST_SUGGESTED_QUOTA_BYTES ? ""
                : "; etcd suggests at most 8 GiB, so " + SHRINK_ADVICE;
        return List.of("etcd's database takes " + SizeText.of(databaseBytes) + " (" + databaseBytes
                + " bytes), because etcd does not compress. Check these flags before you start"
                + " etcd:",
                "  --quota-backend-bytes must be at least " + quotaBytes() + ", for room to grow."
                        + " Keep a higher value" + remark,
                "  --auto-compaction-mode=space does not exist in etcd; use"
                        + " --auto-compaction-mode=periodic --auto-compaction-retention=1h");
    }
}
