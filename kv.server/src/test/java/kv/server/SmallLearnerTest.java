package kv.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import kv.plugin.transport.memory.MemoryNetwork;
import kv.testing.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A voter and a replica with less room, in this JVM. The engine `heap` lets values fill memory.
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SmallLearnerTest {

    private static final String SPACE_MODE = "--auto-compaction-mode=space";
    private static final String SMALL_QUOTA = "--quota-backend-bytes=1000000";
    /// Leaves about 35 MiB for data.
    private static final String SMALL_MEMORY = "--memory-limit=128m";
    private static final String PUT = "{'key':'YQ==','value':'" + "A".repeat(1 << 20) + "'}";

    private final MemoryNetwork network = new MemoryNetwork();
    private final List<TestServer> servers = new ArrayList<>();
    @TempDir
    Path temp;

    @AfterEach
    void stop() {
        servers.reversed().forEach(TestServer::close);
    }

    private TestServer start(String name, String... flags) {
        servers.add(new TestServer(Kvd.builder().transport(network.transport(name))
                .flag("name", name).flag("data-dir", temp.resolve(name))
                .flag("storage-engine", "heap").flag("strict-reconfig-check", false)
                .flag("listen-client-urls", "http://127.0.0.1:0,memory://" + name + ":2379")
                .flag("advertise-client-urls", "memory://" + name + ":2379")
                .flag("listen-peer-urls", "memory://" + name)
                .flag("initial-advertise-peer-urls", "memory://" + name)
                .arguments(List.of(flags)).start()));
        servers.getLast().url();
        return servers.getLast();
    }

    private TestServer startReplica(String room) {
        return start("b", "--join=memory://a:2379", "--replica", room);
    }

    /// Overwrites one key with values of 768 KiB.
    private static void put(TestServer member, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            assertContains("200 OK", member.ask("/v3/kv/put", PUT));
        }
    }

    private static void assertContains(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    private static double metric(TestServer member, String name) throws IOException {
        return TestServer.metricSum(member.ask("/metrics", ""), name);
    }

    private static void awaitUse(TestServer member, long bytes) throws IOException {
        Polling.await(() -> metric(member, "etcd_mvcc_db_total_size_in_use_in_bytes") > bytes);
    }

    private static String promotionOf(TestServer learner) throws IOException {
        return learner.ask("/v3/maintenance/status", "{}")
                .replaceFirst("(?s).*'member_id':('[0-9]+').*", "{'ID':$1}");
    }

    @Test
    void aReplicaAboveItsQuotaStopsNoWriteAndGetsNoVote() throws IOException {
        TestServer voter = start("a");
        TestServer replica = startReplica(SMALL_QUOTA);
        put(voter, 2);
        awaitUse(replica, 1_000_000);
        put(replica, 2);
        put(voter, 1);
        String path = "/v3/cluster/member/promote";
        String promotion = promotionOf(replica);
        Polling.await(() -> voter.ask(path, promotion).contains("--quota-backend-bytes"));
        replica.close();
        assertContains("in sync with leader", voter.ask(path, promotion));

        startReplica("--quota-backend-bytes=9000000");
        Polling.await(() -> voter.ask(path, promotion).contains("200 OK"));
        Polling.await(() -> !Files.exists(temp.resolve("b/member/learner.starts")));
    }

    @Test
    @Tag("slow")
    void aReplicaWithoutMemoryStopsAndCatchesUpWithMore() throws IOException {
        TestServer voter = start("a", "--memory-limit=256m");
        TestServer replica = startReplica(SMALL_MEMORY);
        put(voter, 56);
        assertContains("--memory-limit", assertThrows(CompletionException.class,
                replica.kvd().stopped()::join).getMessage());

        put(startReplica("--memory-limit=256m"), 1);
    }

    @Test
    @Tag("slow")
    void theModeSpaceCompactsForTheMemoryOfAReplica() throws IOException {
        TestServer voter = start("a", SPACE_MODE, "--memory-limit=256m");
        startReplica(SMALL_MEMORY);
        put(voter, 38);

        Polling.await(() -> metric(voter, "etcd_debugging_mvcc_compact_revision") > 0);
    }

    @Test
    void aFullReplicaDoesNotKeepAVotersAlarm() throws IOException {
        TestServer voter = start("a", "--quota-backend-bytes=2000000");
        TestServer replica = startReplica("--quota-backend-bytes=100000");
        Polling.await(() -> voter.ask("/v3/kv/put", PUT).contains("space exceeded"));
        Polling.await(() -> replica.ask("/v3/maintenance/status", "{}").contains("NOSPACE"));
        awaitUse(replica, 100_000);
        voter.close();

        TestServer larger = start("a", SPACE_MODE);
        Polling.await(() -> larger.ask("/v3/kv/put", "{'key':'Yg=='}").contains("200 OK"));
    }

    @Test
    @Tag("slow")
    void anOverfullReplicaCanBeForcedToGoOnAlone() throws IOException {
        TestServer voter = start("a", "--memory-limit=256m");
        TestServer replica = startReplica(SMALL_MEMORY);
        put(voter, 56);
        assertThrows(CompletionException.class, replica.kvd().stopped()::join);
        voter.close();

        assertContains("'count':'1'", start("b", SMALL_MEMORY, "--force-new-cluster")
                .ask("/v3/kv/range", "{'key':'YQ==','count_only':true}"));
    }

    @Test
    void aBusyPortLeavesTheCountOfFailedStarts() throws IOException {
        start("a");
        startReplica(SMALL_QUOTA).close();
        Path starts = Files.writeString(temp.resolve("b/member/learner.starts"), "4 1 1\n");
        try (var busy = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            assertThrows(StartException.class, () ->
                    startReplica("--listen-metrics-urls=http://127.0.0.1:" + busy.getLocalPort()));
        }

        assertEquals("4 1 1\n", Files.readString(starts));
    }

    @Test
    @Tag("slow")
    void aRefusalAfterTheCatchUpIsAFailedStart() throws IOException {
        TestServer voter = start("a", "--memory-limit=256m");
        // The voter cannot reach this URL, so the member stays a learner that wants a vote.
        String[] flags = {"--join=memory://a:2379", SMALL_MEMORY, "--listen-peer-urls=memory://c"};
        start("b", flags).close();
        put(voter, 40);

        assertContains("already needs",
                assertThrows(CompletionException.class, () -> start("b", flags)).getMessage());
        assertTrue(Files.readString(temp.resolve("b/member/learner.starts")).startsWith("1 "));
    }
}
