package kv.member.cluster.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import javax.naming.Context;
import kv.member.cluster.dns.ServiceRecords.Target;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ServiceRecordsTest {

    private DnsServer server;

    @BeforeEach
    void start() throws IOException {
        server = DnsServer.start(Map.of("_etcd-client._tcp.example.test", List.of(
                new Target("b.example.test", 2379, 10, 5),
                new Target("a.example.test", 2380, 0, 0))));
        System.setProperty(Context.PROVIDER_URL, server.url());
    }

    @AfterEach
    void stop() {
        System.clearProperty(Context.PROVIDER_URL);
        server.close();
    }

    @Test
    void findsTargetsByPriority() {
        assertEquals(List.of(new Target("a.example.test", 2380, 0, 0),
                new Target("b.example.test", 2379, 10, 5)),
                ServiceRecords.find("etcd-client", "example.test"));
    }

    @Test
    void namesTheServiceThatHasNoRecords() {
        assertEquals("lookup _etcd-client-ssl._tcp.example.test: no such host",
                assertThrows(LookupFailure.class,
                        () -> ServiceRecords.find("etcd-client-ssl", "example.test"))
                        .getMessage());
    }
}
