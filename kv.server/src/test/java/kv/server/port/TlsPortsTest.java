package kv.server.port;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kv.member.config.RefusedStart;
import kv.member.config.ServerConfig;
import kv.server.flags.Flags;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TlsPortsTest {

    private static final String URL = "https://127.0.0.1:2379";

    @TempDir
    private Path directory;

    private ServerConfig config(String... more) {
        List<String> arguments = Stream.concat(
                Stream.of("--data-dir=" + directory, "--listen-client-urls=" + URL,
                        "--advertise-client-urls=" + URL), Stream.of(more)).toList();
        return ((Flags.Request.Run) Flags.read(arguments, Map.of())).config();
    }

    private String refusal(String... more) {
        return assertThrows(RefusedStart.class, () -> new TlsPorts(config(more))).reason();
    }

    @Test
    void needsACertificateForASecureUrl() {
        assertTrue(refusal().startsWith("TLS key/cert (--cert-file, --key-file) must be provided"));
    }

    @Test
    void refusesAnUnknownProvider() {
        assertEquals("--tls-provider=openssl must be auto, java or boringssl",
                refusal("--tls-provider=openssl"));
    }

    /// A key file without a certificate file is an error: it shows that the operator has a
    /// certificate, so none must be generated.
    @Test
    void doesNotReplaceAForgottenCertificate() {
        assertEquals("--key-file " + directory.resolve("k")
                        + ": no certificate file is set for this key",
                refusal("--auto-tls", "--key-file=" + directory.resolve("k")));
    }

    @Test
    void asksForNoClientCertificatesWithoutACa() {
        TlsPorts ports = new TlsPorts(config("--auto-tls"));
        assertFalse(ports.client(URI.create(URL), false).orElseThrow().asksClients());
        assertTrue(ports.client(URI.create("http://127.0.0.1:1"), false).isEmpty());
    }
}
