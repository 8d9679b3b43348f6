package kv.server.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.util.List;
import java.util.Map;
import kv.member.cluster.dns.ServiceRecords.Target;
import kv.member.config.Discovery;
import kv.member.config.RefusedStart;
import org.junit.jupiter.api.Test;

class SrvMembersTest {

    private static final Map<String, List<Target>> RECORDS = Map.of(
            "etcd-server", List.of(new Target("127.0.0.3", 2380, 0, 1),
                    new Target("127.0.0.1", 2380, 1, 1), new Target("127.0.0.2", 2380, 1, 1)),
            "etcd-server-ssl-b", List.of(new Target("127.0.0.2", 2380, 1, 1)));

    private static String find(String own, String suffix) {
        return new SrvMembers((service, domain) -> RECORDS.getOrDefault(service, List.of()), "m2",
                List.of(URI.create(own))).find(new Discovery.Srv("example.test", suffix));
    }

    @Test
    void namesTheOwnRecordAndNumbersTheOthers() {
        assertEquals("0=http://127.0.0.3:2380,1=http://127.0.0.1:2380,m2=http://127.0.0.2:2380",
                find("http://127.0.0.2:2380", ""));
    }

    @Test
    void readsTheRecordsOfANamedServiceWithTls() {
        assertEquals("m2=https://127.0.0.2:2380", find("https://127.0.0.2:2380", "b"));
    }

    @Test
    void refusesAMemberWithoutARecord() {
        RefusedStart refusal = assertThrows(
                RefusedStart.class, () -> find("http://127.0.0.9:2380", ""));
        assertTrue(refusal.reason().endsWith(
                "cannot find local etcd member \"m2\" in SRV records"), refusal.reason());
    }
}
