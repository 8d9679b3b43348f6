package kv.tck;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;
import kv.api.spi.storage.StorageException;

/// The numbered segment files of a [SegmentEngine]. Each has a checksum, and is written with a
/// gathering write.
final class SegmentFiles {

    private final Path folder;
    private final EngineFault fault;
    private int count;

    SegmentFiles(Path directory, EngineFault fault) {
        this.folder = directory.resolve("segments");
        this.fault = fault;
    }

    void read(Consumer<ByteBuffer> reader) {
        try {
            Files.createDirectories(folder);
            sync(folder.getParent());
            for (; Files.exists(nextFile()); count++) {
                byte[] bytes = Files.readAllBytes(nextFile());
                byte[] content = Arrays.copyOfRange(bytes, 4, Math.max(4, bytes.length));
                if (ByteBuffer.wrap(bytes).getInt() != Arrays.hashCode(content)
                        && fault != EngineFault.IGNORES_CHECKSUMS) {
                    throw new IOException("wrong checksum");
                }
                reader.accept(ByteBuffer.wrap(content));
            }
        } catch (IOException | RuntimeException e) {
            throw new StorageException("cannot read " + nextFile() + ": " + e, e);
        }
    }

    void add(byte[] content) {
        Path draft = fault == EngineFault.WRITES_IN_PLACE ? nextFile() : folder.resolve("draft");
        ByteBuffer[] parts = {
            ByteBuffer.allocate(4).putInt(0, Arrays.hashCode(content)), ByteBuffer.wrap(content)};
        try (FileChannel file = FileChannel.open(draft, CREATE, TRUNCATE_EXISTING, WRITE)) {
            do {
                file.write(parts);
            } while (parts[1].hasRemaining());
            if (fault != EngineFault.SYNCS_NO_FILE) {
                file.force(false);
            }
            Files.move(draft, nextFile());
            sync(fault == EngineFault.SYNCS_THE_WRONG_FOLDER ? folder.getParent() : folder);
            count++;
        } catch (IOException e) {
            throw new StorageException("cannot write " + draft + ": " + e, e);
        }
    }

    private Path nextFile() {
        return folder.resolve("segment" + count);
    }

    private static void sync(Path folder) throws IOException {
        try (FileChannel channel = FileChannel.open(folder)) {
            channel.force(true);
        }
    }
}
