package kv.promises;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kv.harness.Image;
import kv.harness.Member;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Continuous backups of a released version must restore, up to their end and to an earlier moment.
@Tag("long")
@Timeout(180)
class ReleasedBackupIT {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {
        "backup/d9b154be/clear", "backup/8171441c/clear", "backup/420b4f05/clear"})
    void clearBackupIsRestored(String name) throws IOException {
        long earlier = Served.recorded(name).revision() - Served.OLDER;
        assertRestored(name, List.of(), "--to-revision=" + earlier);
    }

    @Test
    void encryptedBackupIsRestored() throws IOException {
        String name = "backup/d9b154be/encrypted";
        assertRestored(name, List.of("--backup-key-file=" + Released.file(name + ".key")),
                "--to-time=" + Released.json(name).get("oldTime").getAsString());
    }

    /// Without `--history`, the restore chooses the newer of two backup histories only if it knows
    /// where that history comes from.
    @Test
    void historyOfARestoredClusterIsChosen() throws IOException {
        String name = "backup/8171441c/restored";
        assertRestored(name, List.of("--backup-key-file=" + Released.file(name + ".key")),
                "--to-revision=" + (Served.recorded(name).revision() - Served.OLDER));
    }

    /// @param access the flags for reading the backup
    /// @param earlier the flag that selects the moment of [Served#old]
    private void assertRestored(String name, List<String> access, String earlier)
            throws IOException {
        List<String> backup = new ArrayList<>(access);
        backup.add(Released.unpack(name, folder.resolve("backup")).toUri().toString());
        Image.BUILT.kvd().succeed("backup", "verify", backup);
        try (Member server = restore(backup, "end")) {
            Served.assertWhole(name, server);
        }
        backup.add(earlier);
        try (Member server = restore(backup, "earlier")) {
            assertEquals(Served.recorded(name).old(),
                    Served.keys(server.rpc()).stream().map(Served.Row::of).toList());
        }
    }

    private Member restore(List<String> backup, String directory) throws IOException {
        Path data = folder.resolve(directory);
        Image.BUILT.kvd()
                .succeed("backup", "restore", backup, "--data-dir=" + data, "--bump-revision=0");
        return Member.kvd(data).start();
    }
}
