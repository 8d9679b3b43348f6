package kv.daemon.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import kv.api.spi.program.ProgramPort;
import kv.api.spi.program.ProgramRefusal;
import org.junit.jupiter.api.Test;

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
}
