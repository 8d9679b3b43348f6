package kv.daemon.damage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import kv.member.storage.UnsyncedFiles;
import kv.store.file.DiskFiles;
import kv.store.file.FileAccess;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.SparseCopy;
import kv.store.file.StoreFile;

/// Copies, compares and damages the files of data directories. Stateless.
final class DataDirectories {

    private static final FileAccess FILES = new UnsyncedFiles(DiskFiles.INSTANCE);
    private static final int CHUNK_BYTES = 1 << 20;

    private DataDirectories() {
    }

    /// All files, relative to the directory.
    static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(Files::isRegularFile).map(directory::relativize).sorted().toList();
        } catch (UncheckedIOException walking) {
            throw walking.getCause();
        }
    }

    /// The size and checksum of each file but `lock`, which any start deletes.
    static Map<Path, String> checksums(Path directory) throws IOException {
        Map<Path, String> state = new TreeMap<>();
        ByteBuffer chunk = ByteBuffer.allocateDirect(CHUNK_BYTES);
        for (Path file : files(directory)) {
            CRC32C checksum = new CRC32C();
            try (FileChannel channel = FileChannel.open(directory.resolve(file))) {
                while (channel.read(chunk.clear()) > 0) {
                    checksum.update(chunk.flip());
                }
                state.put(file, channel.size() + " " + checksum.getValue());
            }
        }
        state.remove(Path.of("lock"));
        return state;
    }

    static Path copy(Path from, Path to) throws IOException {
        for (Path file : files(from)) {
            Files.createDirectories(to.resolve(file).getParent());
            try (StoreFile original = FILES.open(from.resolve(file), OpenMode.READ)) {
                SparseCopy.make(FILES, original, to.resolve(file));
            }
        }
        return to;
    }

    /// Copies the directory of a running member as `kill -9` would leave it. Tries again if the
    /// engine has changed a file meanwhile.
    static Path copyAsKilled(Path from, Path to) throws IOException {
        while (true) {
            try {
                Map<Path, String> before = checksums(from);
                if (checksums(copy(from, to)).equals(before) && checksums(from).equals(before)) {
                    return to;
                }
            } catch (NoSuchFileException replaced) {
                // like any other change
            }
            FILES.deleteTree(to);
        }
    }

    /// The size of a file without the zeros at its end, which may be unused.
    static long usedBytes(Path file) throws IOException {
        long used = 0;
        byte[] zeros = new byte[CHUNK_BYTES];
        ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
        try (FileChannel channel = FileChannel.open(file)) {
            for (long at = 0; channel.read(chunk.clear(), at) > 0; at += chunk.position()) {
                int end = chunk.position();
                end = Arrays.equals(chunk.array(), 0, end, zeros, 0, end) ? 0 : end;
                while (end > 0 && chunk.get(end - 1) == 0) {
                    end--;
                }
                used = end > 0 ? at + end : used;
            }
        }
        return used;
    }

    static void truncate(Path file, long size) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(size);
        }
    }

    static void flipBit(Path file, long offset, int bit) throws IOException {
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer one = ByteBuffer.allocate(1);
            channel.read(one, offset);
            channel.write(one.put(0, (byte) (one.get(0) ^ 1 << bit)).rewind(), offset);
        }
    }
}
