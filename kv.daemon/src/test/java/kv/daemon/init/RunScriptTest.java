package kv.daemon.init;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the scripts of a user's folder with an `etcdctl` that prints its endpoints.
class RunScriptTest {

    @TempDir
    private Path folder;

    @BeforeEach
    void writeScripts() throws IOException {
        for (String name : List.of("run", "enable-auth")) {
            try (var text = InitCommand.class.getResourceAsStream(name + ".sh")) {
                install(name, new String(text.readAllBytes(), StandardCharsets.UTF_8)
                        .replace("@ENDPOINTS@", "https://[::1]:1"));
            }
        }
        install("etcdctl", "#!/bin/sh\necho \"${ETCDCTL_ENDPOINTS-unset}\"\n");
    }

    private void install(String name, String text) throws IOException {
        assertTrue(Files.writeString(folder.resolve(name), text).toFile().setExecutable(true));
    }

    /// The path has only the folder, so that an installed kvsh is not found.
    private String shell(int exitCode, String line) throws IOException {
        var builder = new ProcessBuilder("sh", "-c",
                "ln -sf $(command -v dirname) $(command -v readlink) .; PATH=$PWD; " + line);
        builder.environment().keySet().retainAll(List.of("PATH"));
        Process process = builder.directory(folder.toFile()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(exitCode, process.onExit().join().exitValue(), output);
        return output.strip();
    }

    @Test
    void takesAnyEndpointWithTlsAndAFlagReplacesTheVariable() throws IOException {
        assertEquals("https://[::1]:1", shell(0, "run etcdctl put -- a --endpoints=http://a"));
        assertEquals("https://a:1,b:1", shell(0, "ETCDCTL_ENDPOINTS=https://a:1,b:1 run etcdctl"));
        assertEquals("unset", shell(0, "ETCDCTL_ENDPOINTS=http://a run etcdctl --endpoints b:1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "ETCDCTL_ENDPOINTS=https://a:1,http://b:1 run etcdctl",
        "ETCDCTL_ENDPOINTS=http://b:1 enable-auth",
        "ETCDCTL_DISCOVERY_SRV=a.test run etcdctl",
        "ETCDCTL_INSECURE_SKIP_TLS_VERIFY=true run etcdctl",
        "run etcdctl --endpoints http://a:1",
        "run etcdctl get a --endpoints=unix:a",
        "run etcdctl --insecure-skip-tls-verify",
        "run etcdctl --discovery-srv=a.test",
        "run etcdctl -d a.test"})
    void refusesAServerThatItsAuthorityWouldNotVerify(String line) throws IOException {
        assertTrue(shell(1, line).contains("outside the cluster"));
    }

    @Test
    void saysHowToFindKvsh() throws IOException {
        assertTrue(shell(127, "enable-auth").contains("add its folder to PATH"));
    }
}
