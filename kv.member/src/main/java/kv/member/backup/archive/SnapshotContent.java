package kv.member.backup.archive;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.util.Arrays;
import kv.store.bolt.BoltStream;
import kv.store.bolt.SnapshotTrailer;

/// Writes and reads the content of a snapshot piece: the file that `snapshot save` would write.
final class SnapshotContent {

    private static final int PART_BYTES = 64 << 10;

    private SnapshotContent() {
    }

    static void write(BoltStream file, OutputStream out, Runnable progress) throws IOException {
        MessageDigest sha256 = SnapshotTrailer.digest();
        byte[] part = new byte[PART_BYTES];
        while (file.remainingBytes() > 0) {
            progress.run();
            int length = file.read(part, 0, part.length);
            sha256.update(part, 0, length);
            out.write(part, 0, length);
        }
        out.write(sha256.digest());
    }

    static void read(BackupPiece piece, long sizeBytes, InputStream stored, OutputStream out)
            throws IOException {
        InputStream content = PieceCodec.openContent(new UncheckedTargetStream(stored));
        MessageDigest sha256 = SnapshotTrailer.digest();
        byte[] part = new byte[PART_BYTES];
        for (long left = sizeBytes - SnapshotTrailer.SIZE; left > 0; left -= PART_BYTES) {
            int length = (int) Math.min(left, PART_BYTES);
            if (fill(piece, content, part, length) < length) {
                throw new DamagedPiece(piece, "is shorter than its header says");
            }
            sha256.update(part, 0, length);
            out.write(part, 0, length);
        }
        byte[] trailer = Arrays.copyOf(part, fill(piece, content, part, PART_BYTES));
        if (!Arrays.equals(trailer, sha256.digest())) {
            throw new DamagedPiece(piece, "does not end with the SHA-256 of its content");
        }
        out.write(trailer);
    }

    private static int fill(BackupPiece piece, InputStream content, byte[] part, int length)
            throws IOException {
        try {
            return content.readNBytes(part, 0, length);
        } catch (UncheckedIOException ofTarget) {
            throw ofTarget.getCause();
        } catch (IOException | RuntimeException e) {
            throw DamagedPiece.of(piece, e);
        }
    }

    /// Wraps I/O errors of the target as unchecked, to tell them from the decompressor's own
    /// exceptions, which mean damage.
    private static final class UncheckedTargetStream extends FilterInputStream {

        UncheckedTargetStream(InputStream stored) {
            super(stored);
        }

        @Override
        public int read() {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] target, int offset, int length) {
            try {
                return in.read(target, offset, length);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
