package kv.daemon.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kv.api.spi.program.ProgramPort;
import kv.api.spi.program.ProgramRefusal;
import kv.transport.tls.TlsPort;
import kv.transport.tls.file.OwnCertificate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PortCertificatesTest {

    private static Optional<?> plain(String leastVersion, String mostVersion) {
        return PortCertificates.of(URI.create("http://127.0.0.1:0"), new ProgramPort.Tls(
                Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(),
                Optional.empty(), 1, List.of(), leastVersion, mostVersion));
    }

    @Test
    void checksTheVersionsOfAPortWithoutTls() {
        assertEquals(Optional.empty(), plain("TLS1.2", ""));
        ProgramRefusal refusal = assertThrows(ProgramRefusal.class,
                () -> plain("TLS1.3", "TLS1.2"));
        assertEquals("min version (TLS1.3) is greater than max version (TLS1.2)",
                refusal.getMessage());
    }

    @Test
    void aGeneratedCertificateLeavesTheAuthoritiesInForce(@TempDir Path directory)
            throws IOException {
        Path own = directory.resolve("own");
        Path ownCertificate = certificate(own);
        assertEquals(Optional.empty(), refusalOfOwnCertificate(own, ownCertificate));
        assertTrue(refusalOfOwnCertificate(own, certificate(directory.resolve("other")))
                .isPresent());
    }

    @Test
    void aCertificateThatAPowerFailureHasEmptiedIsCreatedAgain(@TempDir Path folder)
            throws IOException {
        Files.writeString(certificate(folder), "");

        assertTrue(Files.readString(certificate(folder)).contains("BEGIN CERTIFICATE"));
    }

    private static Path certificate(Path directory) throws IOException {
        return OwnCertificate.files("--auto-tls", directory, List.of("127.0.0.1"), 1)
                .getFirst().path();
    }

    /// Returns why a port with `--auto-tls` would not trust its own certificate.
    private static Optional<String> refusalOfOwnCertificate(Path own, Path authorities) {
        TlsPort port = PortCertificates.of(URI.create("https://127.0.0.1:0"), new ProgramPort.Tls(
                Optional.empty(), Optional.empty(), Optional.of(authorities), Optional.empty(),
                Optional.of(own), 1, List.of(), "", "")).orElseThrow();
        assertTrue(port.asksClients());
        return port.context().refusalBy(port.context());
    }
}
