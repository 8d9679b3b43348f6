package kv.integration.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kv.harness.LinkedImage;
import kv.harness.RunningProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that the options of kvsh's JVM still skip costly initialization in libraries, which a new
/// version may bring back.
class ShellStartIT {

    private static final int TLS_HANDSHAKE = 22;
    private static final int ACCEPT_TIMEOUT_MS = 90_000;

    @Test
    void beginsAHandshakeWithoutCacertsAndTheTableOfP256(@TempDir Path directory)
            throws IOException {
        Path log = directory.resolve("classes");
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                RunningProcess _ = LinkedImage.BUILT.kvsh()
                        .withEnv("KVSH_JVM_OPTS", "-Xlog:class+init:file=" + log + ":none")
                        .start("--endpoints=https://127.0.0.1:" + server.getLocalPort(),
                                "--insecure-skip-tls-verify", "--command-timeout=90s",
                                "--dial-timeout=90s", "get", "a")) {
            server.setSoTimeout(ACCEPT_TIMEOUT_MS);
            try (Socket client = server.accept()) {
                assertEquals(TLS_HANDSHAKE, client.getInputStream().read());
            }
        }
        List<String> initialized = Files.readAllLines(log).stream()
                .filter(line -> line.contains("Initializing")).toList();
        assertTrue(initialized.stream().anyMatch(line -> line.contains("XDHKeyExchange")));
        assertEquals(List.of(), initialized.stream().filter(line -> line.contains("X509CertImpl")
                || line.contains("Secp256R1GeneratorMontgomeryMultiplier")).toList());
    }
}
