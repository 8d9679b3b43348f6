package kv.store.bolt;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.LongConsumer;
import kv.store.file.FileAccess;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;

/// The SHA-256 of a database, which is appended to it in a snapshot stream and in the saved file.
/// As in etcd, its presence is detected from the length of the file.
public final class SnapshotTrailer {

    /// Size of the SHA-256 in bytes.
    public static final int SIZE = 32;

    private static final int SECTOR = 512;
    private static final int BUFFER = 1 << 20;

    private SnapshotTrailer() {
    }

    /// Whether a file of this length ends with the SHA-256 of the database before it.
    public static boolean present(long sizeBytes) {
        return sizeBytes % SECTOR == SIZE;
    }

    /// Creates the digest to which the bytes of the database must be added.
    public static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /// Verifies the trailer of a saved snapshot.
    ///
    /// @return etcd's error text, empty if the trailer is correct
    /// @throws IOException if the file cannot be opened
    public static Optional<String> problem(FileAccess files, Path path) throws IOException {
        return problem(files, path, bytes -> { });
    }

    /// Like [#problem(FileAccess, Path)].
    ///
    /// @param progress receives the number of bytes that are hashed
    public static Optional<String> problem(FileAccess files, Path path, LongConsumer progress)
            throws IOException {
        try (StoreFile file = files.open(path, OpenMode.READ)) {
            long size = file.sizeBytes();
            if (!present(size)) {
                return Optional.of("snapshot missing hash but --skip-hash-check=false");
            }
            byte[] stored = new byte[SIZE];
            file.read(ByteBuffer.wrap(stored), size - SIZE);
            byte[] computed = digest(file, size - SIZE, progress);
            return Arrays.equals(stored, computed) ? Optional.empty() : Optional.of(
                    "expected sha256 " + numbers(stored) + ", got " + numbers(computed));
        }
    }

    private static byte[] digest(StoreFile file, long sizeBytes, LongConsumer progress) {
        MessageDigest digest = digest();
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER);
        for (long at = 0; at < sizeBytes; at += buffer.limit()) {
            buffer.clear().limit((int) Math.min(BUFFER, sizeBytes - at));
            file.read(buffer, at);
            digest.update(buffer.flip());
            progress.accept(at + buffer.limit());
            if (buffer.limit() == 0) {
                break;
            }
        }
        return digest.digest();
    }

    /// Formats bytes as Go does, as decimal numbers: `[1 2 255]`.
    private static String numbers(byte[] bytes) {
        StringBuilder text = new StringBuilder("[");
        for (byte each : bytes) {
            text.append(text.length() == 1 ? "" : " ").append(each & 0xff);
        }
        return text.append(']').toString();
    }
}
