package kv.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.Reply;
import kv.api.spi.client.ClientOptions;
import kv.api.spi.client.ClientSession;
import kv.member.config.PluginConfig;
import kv.plugin.transport.memory.MemoryNetwork;
import kv.server.plugin.PluginCatalog;
import kv.testing.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Members whose peers and clients use a transport that the server does not know.
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MemoryClusterTest {

    private static final String ANY_PORT = "http://127.0.0.1:0";
    private static final String WITHHELD = "kvd: this member serves no data";
    private static final String ALL_KEYS = "{'key':'AA==','range_end':'AA==','serializable':true}";
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final MemoryNetwork network = new MemoryNetwork();
    private final List<TestServer> members = new ArrayList<>();

    @TempDir
    Path temp;

    @AfterEach
    void stop() {
        members.forEach(TestServer::close);
    }

    private TestServer start(String name, String peerUrl, String... flags) {
        members.add(new TestServer(Kvd.builder().transport(network.transport(name))
                .flag("name", name).flag("data-dir", temp.resolve(name))
                .flag("storage-engine", "heap")
                .flag("heartbeat-interval", 20).flag("election-timeout", 200)
                .flag("listen-client-urls", ANY_PORT + ",memory://" + name + ":2379")
                .flag("advertise-client-urls", "memory://" + name + ":2379")
                .flag("listen-peer-urls", peerUrl).flag("initial-advertise-peer-urls", peerUrl)
                .arguments(List.of(flags)).start()));
        return members.getLast();
    }

    private ClientSession connect(String url) {
        return PluginCatalog.open(PluginConfig.STANDARD)
                .with(List.of(network.transport("client"))).client()
                .connect(ClientOptions.to(List.of(url)));
    }

    /// Repeats a request until its response contains a text.
    private static void await(TestServer member, String path, String json, String text)
            throws IOException {
        Polling.await(() -> member.ask(path, json).contains(text));
    }

    private int awaitLeader() {
        int leader = 0;
        while (!members.get(leader).kvd().isLeader()) {
            leader = (leader + 1) % members.size();
            LockSupport.parkNanos(PAUSE_NS);
        }
        return leader;
    }

    @Test
    void threeMembersFormAClusterAndOutliveTheCutOfTheirLeader() throws IOException {
        List<String> names = List.of("a", "b", "c");
        names.forEach(name -> start(name, "memory://" + name,
                "--initial-cluster=a=memory://a,b=memory://b,c=memory://c"));
        await(members.getFirst(), "/v3/kv/put", "{'key':'YQ=='}", "'revision'");
        int leader = awaitLeader();
        TestServer alone = members.get(leader);

        network.cut(names.get(leader));
        await(alone, "/metrics", "", "\netcd_server_has_leader 0");
        TestServer other = members.get((leader + 1) % names.size());
        assertNotEquals(leader, awaitLeader());
        await(other, "/v3/kv/put", "{'key':'Yg=='}", "'revision'");
        String read = "{'key':'Yg==','serializable':true}";
        assertFalse(alone.ask("/v3/kv/range", read).contains("'kvs'"));

        network.heal(names.get(leader));
        await(alone, "/v3/kv/range", read, "'kvs'");
    }

    @Test
    void aFollowerRenewsLeasesInOrderAtOneLeaderAfterTheOther() throws IOException {
        List.of("a", "b", "c").forEach(name -> start(name, "memory://" + name,
                "--initial-cluster=a=memory://a,b=memory://b,c=memory://c"));
        while (!members.getFirst().ask("/v3/lease/leases", "{}").contains("'ID'")) {
            members.getFirst().ask("/v3/lease/grant", "{'ID':1,'TTL':100}");
        }
        for (int round = 0; round < 2; round++) {
            int leader = awaitLeader();
            String answers = members.get((leader + 1) % members.size())
                    .ask("/v3/lease/keepalive", "{'ID':1}{'ID':2}".repeat(20));
            assertEquals("'ID':'1','TTL':'100'}'ID':'2'}".repeat(20),
                    Pattern.compile("'ID'.*?}").matcher(answers).results()
                            .map(MatchResult::group).collect(Collectors.joining()));
            members.remove(leader).close();
        }
    }

    /// The feature gate `CompactHashCheck` on one member decides whether the other computes etcd's
    /// compaction hash.
    @ParameterizedTest
    @CsvSource({"false, 2", "true, -1"})
    void membersCompareTheirCompactionsAndVerifyTheirFiles(boolean gate, long hashedAfter)
            throws IOException {
        List.of("a", "b").forEach(name -> start(name, "memory://" + name,
                "--initial-cluster=a=memory://a,b=memory://b", "--compact-hash-check-time=20ms",
                "--feature-gates=CompactHashCheck=" + (gate && name.equals("b")),
                "--verify-files-interval=20ms", "--election-timeout=1000"));
        TestServer first = members.getFirst();
        members.forEach(TestServer::url);
        await(first, "/v3/kv/put", "{'key':'YQ=='}", "'revision'");
        await(first, "/v3/kv/compaction", "{'revision':2,'physical':true}", "'revision'");
        await(members.get(awaitLeader()), "/kvd/integrity", "", "'revision':2,'different':[]");
        String hash = first.ask("/v3/maintenance/hashkv", "{'revision':2}");
        assertTrue(hash.contains("'compact_revision':'" + hashedAfter + "'"), hash);
        Polling.await(() -> TestServer.metricSum(members.getFirst().ask("/metrics", ""),
                "kvd_files_verified_timestamp_seconds") != 0);
    }

    /// Member b never finishes the compaction, so its hash keeps the deleted rows.
    @Test
    void theCompactionOfAnEmptyStoreRaisesNoAlarm() throws IOException {
        List.of("a", "b").forEach(name -> start(name, "memory://" + name,
                "--initial-cluster=a=memory://a,b=memory://b", "--corrupt-check-time=20ms",
                "--election-timeout=1000", "--compaction-batch-limit=1",
                "--compaction-sleep-interval=" + (name.equals("b") ? "1h" : "1ms")));
        TestServer first = members.getFirst();
        for (int i = 0; i < 5; i++) {
            await(first, "/v3/kv/put", "{'key':'YQ=='}", "'revision'");
        }
        await(first, "/v3/kv/deleterange", "{'key':'YQ=='}", "'revision':'7'");
        await(first, "/v3/kv/compaction", "{'revision':7}", "'revision'");
        await(first, "/metrics", "", "\netcd_debugging_mvcc_db_compaction_keys_total 5");
        TestServer leader = members.get(awaitLeader());
        String hashes = "etcd_mvcc_hash_rev_duration_seconds_count";
        double before = TestServer.metricSum(leader.ask("/metrics", ""), hashes);
        Polling.await(() -> TestServer.metricSum(leader.ask("/metrics", ""), hashes) >= before + 8);
        assertFalse(leader.ask("/v3/maintenance/alarm", "{}").contains("CORRUPT"));
    }

    @Test
    void aContradictedMemberServesNoDataUntilItIsTrusted() throws IOException {
        TestServer member = restartWithVerdict(() -> { });
        await(member, "/readyz", "", " 200 ");
        await(member, "/livez", "", " 200 ");
        await(member, "/readyz?verbose", "", "[-]data_agreement failed");
        await(member, "/health", "", "'health':'false'");
        await(member, "/metrics", "", "\nkvd_data_contradicted 1");
        await(member, "/kvd/integrity", "", "'contradicted':true");
        await(member, "/v3/maintenance/status", "{}", "'errors':['" + WITHHELD);
        await(member, "/v3/maintenance/hashkv", "{}", "'hash'");
        await(member, "/v3/cluster/member/list", "{}", "'members'");
        for (String call : List.of("kv/range", "kv/put", "kv/txn", "watch", "lease/timetolive",
                "lease/leases", "lease/keepalive", "lock/lock", "election/leader",
                "election/observe", "auth/user/list", "maintenance/snapshot")) {
            String response = member.ask("/v3/" + call, ALL_KEYS);
            assertTrue(response.contains(WITHHELD), call + ": " + response);
        }
        await(members.getFirst(), "/v3/kv/put", "{'key':'YQ=='}", "'revision'");

        String report = member.ask("/kvd/trust-data", "{}", "Content-Type: application/json");
        assertTrue(report.contains("'contradicted':false,'trusted':true"), report);
        await(member, "/v3/maintenance/snapshot", "{}", "'blob'");
        await(member, "/health", "", "'health':'true'");
    }

    @Test
    void onlyRootListsAllKeysOfAContradictedMember() throws IOException {
        TestServer member = restartWithVerdict(() -> {
            for (String user : List.of("root", "ann")) {
                change("user/add", "{'name':'" + user + "','password':'pw'}");
            }
            change("user/grant", "{'user':'root','role':'root'}");
            change("enable", "{}");
        });

        assertTrue(rangeAs(member, "root", ALL_KEYS).contains(" 200 "));
        assertTrue(rangeAs(member, "root", "{'key':'YQ=='}").contains(WITHHELD));
        assertTrue(rangeAs(member, "ann", ALL_KEYS).contains(WITHHELD));
    }

    private interface Step {
        void run() throws IOException;
    }

    /// Starts two members, and then the second one again with a stored verdict.
    private TestServer restartWithVerdict(Step before) throws IOException {
        String[] flags = {"--initial-cluster=a=memory://a,b=memory://b", "--bcrypt-cost=4"};
        List.of("a", "b").forEach(name -> start(name, "memory://" + name, flags));
        members.forEach(TestServer::url);
        before.run();
        members.removeLast().close();
        Files.writeString(temp.resolve("b/member/verdict"), "contradicted 9\n");
        return start("b", "memory://b", flags);
    }

    private void change(String call, String json) throws IOException {
        await(members.getFirst(), "/v3/auth/" + call, json, " 200 ");
    }

    private static String rangeAs(TestServer member, String user, String json) throws IOException {
        String login = "{'name':'" + user + "','password':'pw'}";
        String[] response = {""};
        Polling.await(() -> { // the member may be handing over the leadership
            response[0] = member.ask("/v3/auth/authenticate", login);
            return response[0].contains("'token'");
        });
        return member.ask("/v3/kv/range", json,
                "Authorization: " + response[0].replaceAll("(?s).*'token':'([^']*).*", "$1"));
    }

    @Test
    void aMemberJoinsOverTlsWithTheSchemeOfAPlugin() throws IOException {
        TestServer first = start("a", "memory+tls://a", "--peer-auto-tls");
        assertTrue(first.ask("/v3/cluster/member/add", "{'peerURLs':['other://b']}")
                .contains("given member URLs are invalid"));
        await(first, "/v3/cluster/member/add", "{'peerURLs':['memory+tls://b']}", "'members'");
        TestServer second = start("b", "memory+tls://b", "--peer-auto-tls",
                "--initial-cluster=a=memory+tls://a,b=memory+tls://b",
                "--initial-cluster-state=existing");
        await(second, "/v3/kv/put", "{'key':'YQ=='}", "'revision'");
    }

    @Test
    void clientsDialWithTheTransportsOfTheirCatalog() {
        start("a", ANY_PORT).url();
        String url = "memory://a:2379";
        try (ClientSession session = connect(url)) {
            assertTrue(session.page(url, "/version").contains("etcdserver"));
            var put = new CompletableFuture<PutResponse>();
            session.services().find(KvService.class).orElseThrow().put(ClientCall.unlimited(),
                    PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a"))
                            .setValue(ByteString.copyFrom(new byte[1_400_000])).build(),
                    new Reply<>() {
                        @Override
                        public void complete(PutResponse response) {
                            put.complete(response);
                        }

                        @Override
                        public void fail(KvException error) {
                            put.completeExceptionally(error);
                        }
                    });
            assertEquals(2, put.join().getHeader().getRevision());
        }
    }

    @Test
    void metricsAreServedOverAnyTransportAndNoneOfThemIsRequired() {
        String url = "memory://a:2381";
        start("a", ANY_PORT, "--listen-metrics-urls=" + url, "--disable-plugin=unix").url();
        try (ClientSession session = connect(url)) {
            assertTrue(session.page(url, "/metrics").contains("etcd_server_has_leader 1"));
        }
    }

    @Test
    void theHttpProxyFindsAndReachesMembersOverTheirTransport() throws IOException {
        start("a", "memory://a").url();
        TestServer proxy =
                start("p", "memory://p", "--proxy=on", "--initial-cluster=a=memory://a");
        await(proxy, "/version", "", "etcdserver");
    }

    @Test
    void metricsAreServedOnAUnixSocket() {
        String url = "unix://" + temp.resolve("metrics");
        start("a", ANY_PORT, "--listen-metrics-urls=" + url).url();
        try (ClientSession session = connect(url)) {
            assertTrue(session.page(url, "/health").contains("true"));
        }
    }

    @Test
    void aSchemeWithoutATransportIsAnInvalidFlag() {
        Exception failure =
                assertThrows(IllegalArgumentException.class, () -> start("a", "other://a"));
        assertTrue(failure.getMessage().contains("URL scheme must be"), failure.getMessage());
    }
}
