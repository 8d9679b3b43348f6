package kv.promises;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kv.integration.program.RunningServer;
import kv.integration.wire.Rpc;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Continuous backups of a released version must restore, up to their end and to an earlier moment.
@Timeout(180)
class ReleasedBackupIT {

    @TempDir
    private Path folder;

    @Test
    void clearBackupIsRestored() throws IOException {
        String name = "backup/d9b154be/clear";
        long earlier = Served.recorded(name).revision() - Served.OLDER;
        assertRestored(name, List.of(), "--to-revision=" + earlier);
    }

    @Test
    void encryptedBackupIsRestored() throws IOException {
        String name = "backup/d9b154be/encrypted";
        assertRestored(name, List.of("--backup-key-file=" + Released.file(name + ".key")),
                "--to-time=" + Released.json(name).get("oldTime").getAsString());
    }

    /// @param access the flags for reading the backup
    /// @param earlier the flag that selects the moment of [Served#old]
    private void assertRestored(String name, List<String> access, String earlier)
            throws IOException {
        List<String> backup = new ArrayList<>(access);
        backup.add(Released.unpack(name, folder.resolve("backup")).toUri().toString());
        run("verify", backup);
        try (RunningServer server = restore(backup, "end")) {
            Served.assertWhole(name, server);
        }
        backup.add(earlier);
        try (RunningServer server = restore(backup, "earlier");
                Rpc client = new Rpc(server.clientUrl())) {
            assertEquals(Served.recorded(name).old(),
                    Served.keys(client).stream().map(Served.Row::of).toList());
        }
    }

    private RunningServer restore(List<String> backup, String directory) throws IOException {
        Path data = folder.resolve(directory);
        run("restore", backup, "--data-dir=" + data, "--bump-revision=0");
        return RunningServer.start(data);
    }

    private static void run(String command, List<String> backup, String... more)
            throws IOException {
        List<String> arguments = new ArrayList<>(List.of("backup", command));
        arguments.addAll(backup);
        arguments.addAll(List.of(more));
        Program kvd = Program.run("kvd", Map.of(), "", arguments);
        assertEquals(0, kvd.exitCode(), kvd.output());
    }
}
