package kv.daemon.init;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import kv.api.pb.snappb.snapshot;
import kv.daemon.ToolRunner;
import kv.testing.FreePorts;
import kv.testing.HostFeature;
import kv.testing.Polling;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// Prepares a cluster on [LocalMachines] for a test of the printed procedures.
abstract class ProcedureFixture {

    static final String CHECK = "check --wait-seconds=0";

    Path folder;
    InitRunner init;

    @TempDir
    private Path temp;
    private String clientUrl;

    @BeforeEach
    void requireAddresses() {
        HostFeature.MORE_LOOPBACK_ADDRESSES.ifMissing(Assumptions::abort);
    }

    LocalMachines newMachines() throws IOException {
        folder = Files.createTempDirectory(temp, "run");
        Files.createDirectory(folder.resolve("etc"));
        init = new InitRunner(folder.resolve("cluster"), Instant.now());
        return new LocalMachines(folder, init);
    }

    /// Founds a cluster, and follows all procedures but the last.
    ///
    /// @return what the last procedure has printed
    String prepare(LocalMachines machines, String history) throws IOException {
        int clientPort = freePort();
        clientUrl = "https://127.0.0.1:" + clientPort;
        String printed = init.run(0, "m1=127.0.0.1 m2=127.0.0.2 m3=127.0.0.3 --client-port="
                + clientPort + " --peer-port=" + freePort() + " --console-port=" + freePort()
                + " --config-dir=" + folder.resolve("etc")
                + " --data-dir=" + folder.resolve("data"));
        init.run(0, "set tls-provider= bcrypt-cost=4 heartbeat-interval=50"
                + " election-timeout=500 strict-reconfig-check=false");
        if (history.equals("found")) {
            return printed;
        }
        for (String line : history.split(", ")) {
            if (!printed.isEmpty()) {
                machines.follow(printed);
                awaitCheck(0, "matches");
            }
            printed = begin(machines, line);
        }
        return printed;
    }

    String begin(LocalMachines machines, String line) throws IOException {
        init = new InitRunner(init.root(), init.now().plusSeconds(1));
        Path admin = init.root().resolve("admin");
        String snapshot = folder.resolve("saved.db").toString();
        switch (line) {
            case "save" -> assertEquals(0, ToolRunner.run(List.of("snapshot", "save", snapshot,
                    "--endpoints=" + clientUrl, "--cacert=" + admin.resolve("ca.pem"),
                    "--cert=" + admin.resolve("user.pem"), "--key=" + admin.resolve("user.key"))));
            case "lose m3" -> assertTrue(machines.run("rm -r etc/m3"));
            case "back up" -> backUp(machines);
            case "restore the backup" -> {
                return init.run(0, "restore --to-revision=2");
            }
            default -> {
                return init.run(0, line.replace("restore", "restore --snapshot=" + snapshot));
            }
        }
        return "";
    }

    private void backUp(LocalMachines machines) throws IOException {
        machines.follow(init.run(0,
                "set backup-url=" + Files.createDirectory(folder.resolve("backup")).toUri()));
        awaitBackup(1);
    }

    void awaitBackup(long revision) {
        Polling.await("the backup", () -> ToolRunner.run(List.of("backup", "restore", "--dry-run",
                "--to-revision=" + revision, folder.resolve("backup").toUri().toString())) == 0);
    }

    private static int freePort() throws IOException {
        return URI.create(FreePorts.freeUrl()).getPort();
    }

    void awaitCheck(int exitCode, String text) throws IOException {
        Polling.eventually(() -> {
            String printed = init.run(exitCode, CHECK);
            assertTrue(printed.contains(text), text + " is not in:\n" + printed);
        });
    }
}
