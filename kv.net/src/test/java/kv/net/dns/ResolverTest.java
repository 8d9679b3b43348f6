package kv.net.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import kv.net.HostPort;
import kv.net.IpAddresses;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Type;

class ResolverTest {

    @TempDir
    private Path etc;
    private DnsServer server;
    private Resolver resolver;
    private long writeCount;

    @BeforeEach
    void start() throws IOException {
        server = DnsServer.start();
        resolver = Resolver.of(etc, server.port());
        configure("");
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    private void configure(String lines) throws IOException {
        write("resolv.conf", "nameserver 127.0.0.1\nsearch a.test b.test.\n" + lines);
    }

    /// File times are coarse, so each version gets a time of its own.
    private void write(String file, String text) throws IOException {
        Files.setLastModifiedTime(Files.writeString(etc.resolve(file), text),
                FileTime.fromMillis(1_000 * ++writeCount));
    }

    private static List<InetAddress> ips(String... literals) {
        return Stream.of(literals).map(IpAddresses::literal).toList();
    }

    private LookupFailure failure(String host) {
        return assertThrows(LookupFailure.class, () -> resolver.addresses(host));
    }

    @Test
    void findsAllAddressesOfANameWithAnUnderscore() throws IOException {
        server.add("stack_db.a.test.", Type.AAAA, "fd00::1");
        server.add("stack_db.a.test.", Type.A, "10.0.0.2");
        server.add("stack_db.a.test.", Type.A, "10.0.0.1");
        assertEquals(ips("10.0.0.2", "10.0.0.1", "fd00::1"), resolver.addresses("stack_db"));
    }

    @Test
    void searchesTheDomainsBeforeOrAfterTheNameItself() throws IOException {
        configure("options ndots:2");
        Map.of("x.y", List.of("x.y.a.test.", "x.y.b.test.", "x.y."),
                "x.y.z", List.of("x.y.z.", "x.y.z.a.test.", "x.y.z.b.test."),
                "x.", List.of("x."),
                "x..y", List.of(), "127.1", List.of(), "x.onion.", List.of()
        ).forEach((name, asked) -> {
            server.queriedNames.clear();
            assertEquals("lookup " + name + ": no such host", failure(name).getMessage());
            assertEquals(asked, server.queriedNames.stream().distinct().toList());
        });
    }

    @Test
    void remembersNeitherAddressesNorUnknownNames() throws IOException {
        assertTrue(failure("m.test.").isAbsent());
        server.add("m.test.", Type.A, "10.0.0.1");
        assertEquals(ips("10.0.0.1"), resolver.addresses("m.test."));
        server.records.clear();
        server.add("m.test.", Type.A, "10.0.0.2");
        assertEquals(ips("10.0.0.2"), resolver.addresses("m.test."));
    }

    @Test
    void readsTheHostsFileInBothDirectionsAndAgainWhenItChanges() throws IOException {
        write("hosts", "::1 m\n10.0.0.1\tM m.test. # old\n#10.0.0.3 m\nbad m\n10.0.0.1 other\r\n");
        assertEquals(ips("10.0.0.1", "::1"), resolver.addresses("m"));
        assertEquals(List.of("M", "m.test", "other"), resolver.names(ips("10.0.0.1").getFirst()));
        write("hosts", "10.0.0.2 m");
        assertEquals(ips("10.0.0.2"), resolver.addresses("M."));
        assertEquals(List.of(), server.queriedNames);
    }

    @Test
    void findsAllNamesOfAnAddress() throws IOException {
        server.add("1.0.0.10.in-addr.arpa.", Type.PTR, "pod.clients.test.");
        server.add("1.0.0.10.in-addr.arpa.", Type.PTR, "evil\\.peers.test.");
        server.add("1.0.0.10.in-addr.arpa.", Type.PTR, "m0.peers.test.");
        assertEquals(List.of("pod.clients.test", "m0.peers.test"),
                resolver.names(IpAddresses.literal("10.0.0.1")));
    }

    @Test
    void findsServicesByPriorityThroughTheSearchList() throws IOException {
        server.add("_etcd-client._tcp.db.b.test.", Type.SRV, "10 5 2379 b.example.test.");
        server.add("_etcd-client._tcp.db.b.test.", Type.SRV, "0 0 2380 a.example.test.");
        server.add("_etcd-client._tcp.db.b.test.", Type.SRV, "0 0 0 .");
        assertEquals(List.of(new SrvTarget("a.example.test", 2380, 0, 0),
                new SrvTarget("b.example.test", 2379, 10, 5)),
                resolver.services("etcd-client", "db"));
        assertEquals("lookup _etcd-client-ssl._tcp.db: no such host", assertThrows(
                LookupFailure.class, () -> resolver.services("etcd-client-ssl", "db"))
                .getMessage());
    }

    @Test
    void fetchesALongAnswerOverTcp() throws IOException {
        for (int i = 0; i < 100; i++) {
            server.add("_s._tcp.test.", Type.SRV, "0 0 1 member-" + i + ".test.");
        }
        assertEquals(100, resolver.services("s", "test.").size());
    }

    @Test
    void tellsAMissingAnswerFromAMissingName() throws IOException {
        configure("options timeout:1 attempts:1");
        server.failingNames.add("m.a.test.");
        server.unansweredNames.add("quiet.test.");
        assertFalse(failure("m").isAbsent());
        LookupFailure silence = failure("quiet.test.");
        assertFalse(silence.isAbsent());
        assertEquals("lookup quiet.test.: no answer for quiet.test. from 127.0.0.1:"
                + server.port() + ": i/o timeout", silence.getMessage());
        server.add("m.b.test.", Type.A, "10.0.0.1");
        assertEquals(ips("10.0.0.1"), resolver.addresses("m"));
    }

    @Test
    void asksTheNextServer() throws IOException {
        write("resolv.conf", "nameserver 127.0.0.2\nnameserver 127.0.0.1\noptions timeout:1");
        server.add("m.test.", Type.A, "10.0.0.1");
        assertEquals(ips("10.0.0.1"), resolver.addresses("m.test."));
    }

    @Test
    void followsTheOrderOfSources() throws IOException {
        write("hosts", "10.0.0.1 m.test");
        server.add("m.test.", Type.A, "10.0.0.2");
        write("nsswitch.conf", "passwd: files\nhosts:dns files");
        assertEquals(ips("10.0.0.2"), resolver.addresses("m.test"));
        assertEquals(List.of(LookupSource.FILES, LookupSource.DNS, LookupSource.SYSTEM),
                LookupSource.parseOrder(ReloadedConfigFile.splitIntoWords(
                        "hosts: files mdns4_minimal [NOTFOUND=return] dns myhostname")));
    }

    @Test
    void takesAnUnknownSourceForDnsOnlyIfDnsIsNotListed() throws IOException {
        write("hosts", "10.0.0.1 m.test");
        server.add("m.test.", Type.A, "10.0.0.2");
        write("nsswitch.conf", "hosts: mymachines resolve [!UNAVAIL=return] files myhostname dns");
        assertEquals(ips("10.0.0.1"), resolver.addresses("m.test"));
        assertEquals(List.of(LookupSource.DNS, LookupSource.FILES, LookupSource.SYSTEM),
                LookupSource.parseOrder(ReloadedConfigFile.splitIntoWords("hosts: resolve files")));
    }

    @Test
    void asksTheSystemIfThereIsNoResolvConf() throws IOException {
        Files.delete(etc.resolve("resolv.conf"));
        assertTrue(resolver.addresses("localhost").getFirst().isLoopbackAddress());
    }

    @Test
    void connectsToTheSecondAddress() throws IOException {
        write("hosts", "127.0.0.2 m\n127.0.0.1 m");
        try (Socket socket = resolver.connect(new HostPort("m", server.port()), 1_000)) {
            assertEquals(IpAddresses.literal("127.0.0.1"), socket.getInetAddress());
        }
    }

    @Test
    void findsUsableSettingsInAnyText() {
        String[] words = {"nameserver", "search", "domain", "options", "hosts:", "ndots:", "[", "]",
            "timeout:", "attempts:", "999999999", "0", ".", "a", "::1", "%", "#", " ", " ", "\n"};
        var random = new Random(1);
        for (int i = 0; i < 5_000; i++) {
            var text = new StringBuilder();
            random.ints(20, 0, words.length).forEach(word -> text.append(words[word]));
            List<List<String>> lines = ReloadedConfigFile.splitIntoWords(text.toString());
            DnsSettings settings = DnsSettings.parse(lines, "own.test");
            assertTrue(settings.timeoutMs() > 0 && settings.attempts() > 0, text::toString);
            assertTrue(settings.candidateNames("m").contains("m."), text::toString);
            assertFalse(LookupSource.parseOrder(lines).isEmpty(), text::toString);
            assertEquals(List.of(), new HostsFile(lines).addresses("m"), text::toString);
        }
    }
}
