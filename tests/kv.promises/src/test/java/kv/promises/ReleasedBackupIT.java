package kv.promises;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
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
        long earlier = ServedState.recorded(name).revision() - ServedState.OLD_AGE_REVISIONS;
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
        long earlier = ServedState.recorded(name).revision() - ServedState.OLD_AGE_REVISIONS;
        assertRestored(name, List.of("--backup-key-file=" + Released.file(name + ".key")),
                "--to-revision=" + earlier);
    }

    /// The last snapshot before the earlier moment has the wrong data of a contradicted member.
    @Test
    void withdrawnSnapshotIsNotUsed() throws IOException {
        String name = "backup/a5dbaf4e/withdrawn";
        long earlier = ServedState.recorded(name).revision() - ServedState.OLD_AGE_REVISIONS;
        assertRestored(name, List.of(), "--to-revision=" + earlier);
    }

    /// Since 0.7.0, several large rows of a snapshot share a leaf of several pages.
    @Test
    void packedSnapshotIsRestored() throws IOException {
        String name = "backup/72695def/packed";
        long earlier = ServedState.recorded(name).revision() - ServedState.OLD_AGE_REVISIONS;
        assertRestored(name, List.of(), "--to-revision=" + earlier);
    }

    /// Since 0.9.0, a replica writes the backup while etcd leads, so the entries are etcd's.
    @Test
    void backupOfAnEtcdClusterIsRestored() throws IOException {
        String name = "backup/1be23404/etcd";
        long earlier = ServedState.recorded(name).revision() - ServedState.OLD_AGE_REVISIONS;
        assertRestored(name, List.of(), "--to-revision=" + earlier);
    }

    /// Since 0.11.0, log pieces without entries show that the cluster was idle.
    @Test
    void backupWithIdleTimesIsRestored() throws IOException {
        String name = "backup/f3695d12/idle";
        long earlier = ServedState.recorded(name).revision() - ServedState.OLD_AGE_REVISIONS;
        assertRestored(name, List.of(), "--to-revision=" + earlier);
    }

    /// @param access the flags for reading the backup
    /// @param earlier the flag that selects the moment of [ServedState#old]
    private void assertRestored(String name, List<String> access, String earlier)
            throws IOException {
        List<String> backup = new ArrayList<>(access);
        backup.add(Released.unpack(name, folder.resolve("backup")).toUri().toString());
        LinkedImage.BUILT.kvd().succeed("backup", "verify", backup);
        try (ProcessMember server = restore(backup, "end")) {
            ServedState.assertMatchesRecording(name, server);
        }
        backup.add(earlier);
        try (ProcessMember server = restore(backup, "earlier")) {
            assertEquals(ServedState.recorded(name).old(),
                    ServedState.keys(server.rpc()).stream().map(ServedState.Row::of).toList());
        }
    }

    private ProcessMember restore(List<String> backup, String directory) throws IOException {
        Path data = folder.resolve(directory);
        LinkedImage.BUILT.kvd()
                .succeed("backup", "restore", backup, "--data-dir=" + data, "--bump-revision=0");
        return ProcessMember.kvd(data).start();
    }
}
