package kv.transport.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kv.net.IpAddresses;
import kv.net.dns.Resolver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientAddressCheckTest {

    @TempDir
    private Path etc;

    private Optional<String> fault(String client, List<String> addresses, String... hosts)
            throws IOException {
        Files.writeString(etc.resolve("nsswitch.conf"), "hosts: files");
        Files.writeString(etc.resolve("hosts"), """
                10.0.0.1 pod.clients.test m_0.peers.test
                10.0.0.2 m1.test
                10.0.0.3 m1.test
                """);
        return ClientAddressCheck.fault(
                addresses, List.of(hosts), IpAddresses.literal(client), Resolver.of(etc, 1));
    }

    @Test
    void acceptsAnyNameOfTheAddressAndAnyAddressOfAName() throws IOException {
        assertEquals(Optional.empty(), fault("10.0.0.1", List.of(), "*.peers.test"));
        assertEquals(Optional.empty(), fault("10.0.0.3", List.of("10.0.0.9"), "gone", "M1.test"));
        assertEquals(Optional.empty(), fault("::1", List.of("0:0:0:0:0:0:0:1")));
        assertEquals(Optional.empty(), fault("10.0.0.9", List.of()));
    }

    @Test
    void refusesOthersAndSaysWhatWasFound() throws IOException {
        assertEquals(Optional.of("tls: \"10.0.0.2\" does not match any of the names in the"
                + " certificate [*.peers.test, gone] (Subject Alternative Name): the address has"
                + " the names [m1.test]; lookup gone: no such host"),
                fault("10.0.0.2", List.of(), "*.peers.test", "gone"));
        assertTrue(fault("10.0.0.2", List.of("10.0.0.1")).isPresent());
        assertTrue(fault("127.0.0.1", List.of(), "").isPresent());
    }
}
