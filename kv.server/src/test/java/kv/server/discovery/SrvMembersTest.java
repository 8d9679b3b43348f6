package kv.server.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kv.member.config.Discovery;
import kv.member.config.RefusedStart;
import kv.net.IpAddresses;
import kv.net.dns.LookupFailure;
import kv.net.dns.SrvTarget;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class SrvMembersTest {

    private static final Map<String, List<SrvTarget>> RECORDS = Map.of(
            "etcd-server", List.of(new SrvTarget("127.0.0.3", 2380, 0, 1),
                    new SrvTarget("127.0.0.1", 2380, 1, 1),
                    new SrvTarget("127.0.0.2", 2380, 1, 1)),
            "etcd-server-ssl-b", List.of(new SrvTarget("127.0.0.2", 2380, 1, 1)));

    private static String find(String own, String suffix) {
        return new SrvMembers((service, domain) -> RECORDS.getOrDefault(service, List.of()),
                SrvMembersTest::resolve, "m2", List.of(URI.create(own)))
                .find(new Discovery.Srv("example.test", suffix));
    }

    private static List<InetAddress> resolve(String host) throws UnknownHostException {
        return switch (host) {
            case "retired" -> throw LookupFailure.absent(host);
            case "silent" -> throw LookupFailure.unanswered(host, "i/o timeout");
            default -> List.of(IpAddresses.literal(host));
        };
    }

    /// Finds the members for 127.0.0.1, among plain records of these hosts.
    private static String among(LookupFailure withTls, String... hosts) {
        return new SrvMembers((service, domain) -> {
            if (service.endsWith("-ssl")) {
                throw withTls;
            }
            return Stream.of(hosts).map(host -> new SrvTarget(host, 1, 0, 1)).toList();
        }, SrvMembersTest::resolve, "m", List.of(URI.create("http://127.0.0.1:1")))
                .find(new Discovery.Srv("example.test", ""));
    }

    @Test
    void skipsOnlyTheRecordOfAHostThatDoesNotExist() {
        assertEquals("m=http://127.0.0.1:1,0=http://127.0.0.2:1",
                among(LookupFailure.absent("ssl"), "127.0.0.1", "retired", "127.0.0.2"));
    }

    @Test
    void foundsNoClusterFromAPartOfTheAnswer() {
        LookupFailure absent = LookupFailure.absent("ssl");
        for (Executable partial : List.<Executable>of(
                () -> among(absent, "127.0.0.1", "retired", "retired"),
                () -> among(absent, "127.0.0.1", "silent", "127.0.0.2"),
                () -> among(LookupFailure.unanswered("ssl", "timeout"), "127.0.0.1"))) {
            assertTrue(assertThrows(RefusedStart.class, partial).reason().contains("only a part"));
        }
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
