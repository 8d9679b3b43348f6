package kv.daemon.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.security.MessageDigest;
import kv.api.process.DurableFile;
import kv.api.spi.storage.StorageReads;
import kv.client.file.PrivateFile;
import kv.daemon.backup.output.ProgressLines;
import kv.store.bolt.BoltStream;
import kv.store.bolt.SnapshotTrailer;
import kv.store.lease.RowsWithoutCheckpoints;

/// Writes the rows of a stopped member, or of a replayed backup, as a snapshot file. Stateless.
final class SnapshotWriter {

    private static final int BLOCK_BYTES = 1 << 20;

    private SnapshotWriter() {
    }

    /// Writes the snapshot file with its SHA-256 trailer. The file gets its final name only when it
    /// is complete and synced.
    ///
    /// @param err receives progress
    static void write(StorageReads rows, Path target, PrintStream err) throws IOException {
        PrivateFile.write(target, file -> write(
                BoltStream.of(new RowsWithoutCheckpoints(rows), () -> false).orElseThrow(), file,
                new ProgressLines(err, "saved")));
    }

    private static long write(BoltStream database, FileChannel file, ProgressLines progress)
            throws IOException {
        OutputStream out = DurableFile.syncingStream(file);
        MessageDigest digest = SnapshotTrailer.digest();
        byte[] block = new byte[BLOCK_BYTES];
        while (database.remainingBytes() > 0) {
            int read = database.read(block, 0, block.length);
            digest.update(block, 0, read);
            out.write(block, 0, read);
            progress.onProgress(file.position(), database.sizeBytes());
        }
        out.write(digest.digest());
        return file.position();
    }
}
