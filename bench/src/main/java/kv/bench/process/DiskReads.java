package kv.bench.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The reads that a block device has completed, for any process. Thread-safe.
///
/// @param counters the device's file `stat`
public record DiskReads(Path counters) {

    private static final int SECTOR_BYTES = 512;

    /// Finds the device that holds a file.
    public static DiskReads of(Path file) throws IOException {
        long device = (Long) Files.getAttribute(file, "unix:dev");
        long major = device >> 8 & 0xfff;
        long minor = device & 0xff | device >> 12 & 0xfff00;
        Path counters = Path.of("/sys/dev/block", major + ":" + minor, "stat");
        if (!Files.exists(counters)) {
            throw new IOException(file + " has no block device; choose a directory on ext4 or XFS");
        }
        return new DiskReads(counters);
    }

    public long count() throws IOException {
        return field(0);
    }

    public long bytes() throws IOException {
        return field(2) * SECTOR_BYTES;
    }

    private long field(int index) throws IOException {
        return Long.parseLong(Files.readString(counters).strip().split(" +")[index]);
    }
}
