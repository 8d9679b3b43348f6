package kv.integration.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kv.harness.ExternalCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// How the script of the chart's pods reads a password file. A shell script stands in for kvsh.
class PodPasswordIT {

    @TempDir
    private Path directory;

    @Test
    void logsInWhetherAFounderOrAShellHasSetThePassword() throws IOException {
        assertEquals(0, ask("secret", "secret"));
        assertEquals(0, ask("secret\n\n", "secret\n"));
        assertEquals(0, ask("secret\n\n", "secret"));
        assertEquals(0, ask("\uFEFFsecret \r\n", "secret "));
        assertEquals(1, ask("secret\n\n", "other"));
    }

    private int ask(String fileContent, String storedPassword) throws IOException {
        Path kvsh = Files.writeString(
                directory.resolve("kvsh"), "#!/bin/sh\n[ \"$ETCDCTL_PASSWORD\" = \"$STORED\" ]");
        assertTrue(kvsh.toFile().setExecutable(true));
        Path file = Files.writeString(directory.resolve("password"), fileContent);
        Path script = RenderedChart.CHART.resolve("scripts/pod.sh");
        return ExternalCommand.of("bash", "-O", "extglob", script, "ask", "member", "list")
                .withEnv("PATH", directory + ":" + System.getenv("PATH"))
                .withEnv("STORED", storedPassword).withEnv("ETCD_JOIN", "unused")
                .withEnv("ETCD_JOIN_USER", "root").withEnv("ETCD_JOIN_PASSWORD_FILE", file)
                .run().exitCode();
    }
}
