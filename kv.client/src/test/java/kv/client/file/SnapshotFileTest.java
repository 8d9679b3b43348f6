package kv.client.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.SnapshotResponse;
import kv.api.service.ClientCall;
import kv.api.service.MaintenanceService;
import kv.api.service.ReplyStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotFileTest {

    @TempDir
    private Path directory;
    private final List<String> progress = new ArrayList<>();

    /// Saves the snapshot of a member that sends 512 bytes of data and then a checksum.
    private String save(Path target, int hashBytes) throws IOException {
        Object member = Proxy.newProxyInstance(MaintenanceService.class.getClassLoader(),
                new Class<?>[] {MaintenanceService.class}, (proxy, method, arguments) -> {
                    @SuppressWarnings("unchecked") // no other method is called
                    var pieces = (ReplyStream<SnapshotResponse>) arguments[2];
                    pieces.next(piece(512, hashBytes));
                    pieces.next(piece(hashBytes, 0));
                    pieces.complete();
                    return null;
                });
        return SnapshotFile.save((MaintenanceService) member, ClientCall.unlimited(), target,
                (bytes, total) -> progress.add(bytes + " of " + total));
    }

    private static SnapshotResponse piece(int bytes, int remaining) {
        return SnapshotResponse.newBuilder().setBlob(ByteString.copyFrom(new byte[bytes]))
                .setRemainingBytes(remaining).setVersion("3.7.0").build();
    }

    @Test
    void createsAFileOnlyForItsOwner() throws IOException {
        Path saved = directory.resolve("saved.db");
        assertEquals("3.7.0", save(saved, 32));
        assertEquals(544, Files.size(saved));
        assertEquals(List.of("512 of 544", "544 of 544"), progress);
        assertEquals("rw-------",
                PosixFilePermissions.toString(Files.getPosixFilePermissions(saved)));
    }

    @Test
    void anIncompleteSnapshotLeavesTheOldFile() throws IOException {
        Path saved = Files.writeString(directory.resolve("saved.db"), "old");
        assertEquals("sha256 checksum not found [bytes: 512]",
                assertThrows(SnapshotFile.NotSaved.class, () -> save(saved, 0)).getMessage());
        assertEquals("old", Files.readString(saved));
        try (Stream<Path> files = Files.list(directory)) {
            assertEquals(List.of(saved), files.toList());
        }
    }

    @Test
    void namesAMissingDirectoryAsEtcdctlDoes() {
        Path saved = directory.resolve("missing/saved.db");
        assertEquals("could not open " + saved + ".part (open " + saved
                + ".part: no such file or directory)",
                assertThrows(SnapshotFile.NotSaved.class, () -> save(saved, 32)).getMessage());
    }
}
