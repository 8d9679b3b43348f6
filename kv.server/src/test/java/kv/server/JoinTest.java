package kv.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import kv.member.config.ServerConfig;
import kv.plugin.transport.memory.MemoryNetwork;
import kv.server.assembly.Host;
import kv.store.file.DiskFiles;
import kv.testing.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Members in this JVM that join by themselves.
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class JoinTest {

    private static final String JOIN =
            "--join=memory://a:2379,memory://b:2379,memory://c:2379";
    private static final String ANY_PORT = "http://127.0.0.1:0";

    private final MemoryNetwork network = new MemoryNetwork();
    private final List<Runnable> stops = new CopyOnWriteArrayList<>();
    @TempDir
    Path temp;

    /// Starts a server on another thread, because the start may block while it waits for its
    /// cluster.
    private final class Launch implements Host {

        final CompletableFuture<Void> waits = new CompletableFuture<>();
        final CompletableFuture<TestServer> server;
        volatile Runnable stop;

        Launch(String name, String... flags) {
            server = CompletableFuture.supplyAsync(() -> new TestServer(
                    builder(name, flags).start(this)), Thread.ofPlatform()::start);
        }

        @Override
        public void onConfigured(ServerConfig config, Runnable given) {
            stop = given;
            stops.add(given);
        }

        @Override
        public void onStartProgress() {
            waits.complete(null);
        }
    }

    @AfterEach
    void stop() {
        stops.parallelStream().forEach(Runnable::run);
    }

    private Kvd.Builder builder(String name, String... flags) {
        return Kvd.builder().transport(network.transport(name))
                .flag("name", name).flag("data-dir", temp.resolve(name))
                .flag("storage-engine", "heap").flag("bcrypt-cost", 4)
                .flag("strict-reconfig-check", false)
                .flag("listen-client-urls", ANY_PORT + ",memory://" + name + ":2379")
                .flag("advertise-client-urls", "memory://" + name + ":2379")
                .flag("listen-peer-urls", "memory://" + name)
                .flag("initial-advertise-peer-urls", "memory://" + name)
                .arguments(List.of(flags));
    }

    private TestServer start(String name, String... flags) {
        var server = new TestServer(builder(name, flags).start());
        stops.add(server::close);
        return server;
    }

    private String refusal(String name, String... flags) {
        return assertThrows(StartException.class, () -> start(name, flags)).reason();
    }

    /// Repeats a request until its response contains a text.
    private static String await(TestServer member, String path, String json, String text)
            throws IOException {
        var answer = new AtomicReference<String>();
        Polling.await(() -> {
            answer.set(member.ask(path, json));
            return answer.get().contains(text);
        }, answer::get);
        return answer.get();
    }

    private Path intent(String name) {
        return temp.resolve(name).resolve("member/join.intent");
    }

    private void awaitVote(String name, TestServer member) throws IOException {
        await(member, "/readyz", "", "200 OK");
        Polling.await(() -> !Files.exists(intent(name)));
    }

    @Test
    void twoMembersTakeTurnsAndKeepTheirFlagsAfterwards() throws IOException {
        var second = new Launch("b", JOIN);
        var third = new Launch("c", JOIN);
        second.waits.join();
        TestServer first = start("a");
        await(first, "/v3/kv/put", "{'key':'YQ=='}", "'revision'");

        awaitVote("b", second.server.join());
        awaitVote("c", third.server.join());
        first.close();
        third.stop.run();

        await(start("c", JOIN), "/v3/kv/range", "{'key':'YQ=='}", "'kvs'");
    }

    @Test
    void anEmptyMemberReplacesItselfOnlyWithTheFlagAndAQuorum() throws IOException {
        String founders = "--initial-cluster=a=memory://a,b=memory://b,c=memory://c";
        List<TestServer> members =
                List.of(start("a", founders), start("b", founders), start("c", founders));
        await(members.getLast(), "/v3/kv/put", "{'key':'YQ=='}", "'revision'");
        members.getLast().close();
        DiskFiles.INSTANCE.deleteTree(temp.resolve("c"));
        assertTrue(refusal("c", founders, JOIN).contains("has already been bootstrapped"));

        members.get(1).close();
        var third = new Launch("c", founders, JOIN, "--join-replace");
        third.waits.join();
        assertFalse(Files.exists(intent("c")));
        start("b", founders);

        awaitVote("c", third.server.join());
        members.getFirst().close();
        await(third.server.join(), "/v3/kv/range", "{'key':'YQ=='}", "'kvs'");
    }

    @Test
    void aReplicaServesClientsAsLongAsItHearsItsLeader() throws IOException {
        TestServer first = start("a");
        TestServer replica = start("b", JOIN, "--replica");
        await(replica, "/readyz", "", "200 OK");
        await(replica, "/kvd/join", "", "'state':'replica'");
        await(replica, "/kvd/join", "", "'lagSeconds':0.");
        assertFalse(first.ask("/kvd/join", "").contains("lagSeconds"));
        await(first, "/kvd/learners", "", "':0}");
        assertEquals(1, TestServer.metricSum(replica.ask("/metrics", ""),
                "kvd_server_learner_state replica"));
        await(replica, "/v3/lease/grant", "{'TTL':600}", "'ID'");
        String lease = await(replica, "/v3/lease/leases", "{}", "'ID'")
                .replaceFirst("(?s).*?('ID':'[0-9]+').*", "{$1}");
        await(replica, "/v3/lease/keepalive", lease, "'TTL':'600'");
        await(first, "/v3/kv/put", "{'key':'YQ=='}", "'revision'");
        assertTrue(await(replica, "/v3/kv/range", "{'key':'YQ=='}", "200 OK").contains("'kvs'"));

        try (Socket watch = TestServer.send(replica.url(), "/v3/watch",
                "{'create_request':{'key':'YQ==','start_revision':1}}")) {
            assertTrue(TestServer.lines(watch).lines().anyMatch(line -> line.contains("events")));
        }
        network.cut("b");
        Polling.await(() -> replica.ask("/v3/kv/range", "{'key':'YQ==','serializable':true}",
                "Grpc-Metadata-hasleader: true").contains("no leader"));
        assertEquals(0,
                TestServer.metricSum(replica.ask("/metrics", ""), "etcd_server_has_leader"));
        assertTrue(replica.ask("/v3/maintenance/status", "{}").contains("no leader"));
        assertTrue(replica.ask("/health", "").contains("RAFT NO LEADER"));
        network.heal("b");
        replica.close();

        assertTrue(start("b", JOIN).ask("/v3/kv/put", "{'key':'YQ=='}").contains("for learner"));
        assertFalse(Files.exists(intent("b")));
    }

    @Test
    void aReplicaReportsItsLeaderBeforeItsFirstTick() throws IOException {
        start("a");
        TestServer replica = start("b", JOIN, "--replica",
                "--heartbeat-interval=10000", "--election-timeout=50000");

        assertEquals(1,
                TestServer.metricSum(replica.ask("/metrics", ""), "etcd_server_has_leader"));
    }

    @Test
    void aMemberThatWouldStopTheWritesIsNotAdded() throws IOException {
        TestServer first = start("a", "--memory-limit=512m", "--quota-backend-bytes=4000000000");
        String put = "{'key':'YQ==','value':'" + "A".repeat(1 << 20) + "'}";
        String needed = "kvd_data_needed_bytes";
        while (TestServer.metricSum(first.ask("/metrics", ""), needed) < 32 << 20) {
            await(first, "/v3/kv/put", put, "'revision'");
        }

        assertTrue(refusal("b", JOIN).contains("the cluster has 4000000000"));
        assertTrue(refusal("b", JOIN, "--memory-limit=128m", "--quota-backend-bytes=4000000000")
                .contains("the stored data already needs"));
        assertFalse(first.ask("/v3/cluster/member/list", "{}").contains("memory://b"));
        assertTrue(first.ask("/v3/kv/put", put).contains("'revision'"));
    }

    @Test
    void aMemberThatTheLeaderCannotReachGetsNoVote() throws IOException {
        TestServer first = start("a");
        TestServer second = start("b", JOIN, "--initial-advertise-peer-urls=memory://nobody");

        await(second, "/kvd/join", "", "has not reached this member at [memory://nobody]");
        assertTrue(first.ask("/v3/cluster/member/list", "{}").contains("'isLearner':true"));
    }

    @Test
    void aMemberWithDataStartsWithoutAnAnswerAndReportsAnotherCluster() throws IOException {
        try (TestServer alone = start("b")) {
            await(alone, "/v3/kv/put", "{'key':'YQ=='}", "'revision'");
        }
        TestServer second = start("b", JOIN, "--join-replace");
        await(second, "/v3/kv/range", "{'key':'YQ=='}", "'kvs'");
        assertFalse(second.ask("/kvd/join", "").contains("otherCluster"));

        start("a");
        await(second, "/kvd/join", "", "'otherCluster'");
    }

    @Test
    void onlyRootAddsAMember() throws IOException {
        TestServer first = start("a");
        first.ask("/v3/auth/user/add", "{'name':'root','password':'secret'}");
        first.ask("/v3/auth/user/add", "{'name':'exact','password':'\\ufeffsecret '}");
        first.ask("/v3/auth/user/add", "{'name':'guest','password':'secret'}");
        first.ask("/v3/auth/user/grant", "{'user':'root','role':'root'}");
        first.ask("/v3/auth/enable", "{}");
        Path password = Files.writeString(temp.resolve("password"), "wrong\n");
        String file = "--join-password-file=" + password;

        assertTrue(refusal("b", JOIN).contains("user name is empty"));
        assertTrue(refusal("b", JOIN, "--join-user=root", file).contains("invalid user ID"));
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            Files.writeString(password, "\uFEFFsecret\r\n", charset);
            assertTrue(refusal("b", JOIN, "--join-user=guest", file).contains("permission denied"));
        }
        Files.writeString(password, "\uFEFFsecret \n");
        assertTrue(refusal("b", JOIN, "--join-user=exact", file).contains("permission denied"));
        Files.writeString(password, "secret\n");
        assertTrue(refusal("b", JOIN, "--join-user=guest", file).contains("permission denied"));
        assertFalse(Files.exists(intent("b")));
        Files.writeString(intent("b"), "ADD 1 0\n");
        assertTrue(refusal("b").contains("would now found another"));
        Files.delete(intent("b"));
        assertTrue(refusal("b", JOIN, "--force-new-cluster").contains("never founds"));
        awaitVote("b", start("b", JOIN, "--join-user=root", file));
    }

    @Test
    void aLearnerOfAnOperatorHasNoIntentAndKeepsAJoinerWaiting() throws IOException {
        TestServer first = start("a");
        await(first, "/v3/cluster/member/add", "{'peerURLs':['memory://b'],'isLearner':true}",
                "'members'");

        TestServer learner = start("b", JOIN);
        assertFalse(Files.exists(intent("b")));
        await(learner, "/readyz", "", "non_learner failed");
        var third = new Launch("c", JOIN);
        third.waits.join();
        third.stop.run();

        third.server.join().kvd().stopped().join();
        assertEquals(1,
                TestServer.metricSum(learner.ask("/metrics", ""), "etcd_server_is_learner"));
    }

    @Test
    void aMemberThatJoinsACopyVotesOnlyWhenTheCopyHasItsOwnPeerUrl() throws IOException {
        TestServer original = start("a");
        await(original, "/v3/kv/put", "{'key':'YQ=='}", "'revision'");
        // The same founding flags give the ids and the stored peer URL that a copy would have.
        TestServer copy = start("b", "--initial-advertise-peer-urls=memory://a");
        String id = copy.ask("/v3/maintenance/status", "{}").split("'member_id':'")[1]
                .split("'")[0];
        TestServer joined = start("c", "--join=memory://b:2379");
        await(joined, "/kvd/join", "", "a cluster that lacks this member");

        copy.ask("/v3/cluster/member/update", "{'ID':'" + id + "','peerURLs':['memory://b']}");
        awaitVote("c", joined);
        copy.close();
        await(original, "/v3/kv/range", "{'key':'YQ=='}", "'kvs'");
    }
}
