package kv.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import kv.harness.Await;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.ServerProgram;
import kv.integration.program.SmallDisk;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A replica beside real etcd runs out of quota, memory and disk, and is frozen and killed. No put
/// is repeated, so a single write that etcd refuses fails the test.
@Tag("long")
@Tag("any-etcd")
@Timeout(900)
class FailingReplicaIT {

    /// The exit code after which the systemd unit stays down.
    private static final int REFUSED = 1;
    private static final String SMALL_MEMORY = "--memory-limit=256m";

    private final Random random = new Random(1);
    @TempDir
    Path directory;
    @AutoClose
    private ProcessCluster cluster;
    private ProcessMember etcd;
    private ProcessMember replica;

    @BeforeEach
    void startEtcd() throws IOException {
        cluster = new ProcessCluster(directory);
        etcd = cluster.add(ServerProgram.etcd());
        etcd.with(etcd.program().shortLogFlags()).start();
        replica = cluster.add(ServerProgram.KVD).with("--replica");
        if (etcd.program().isEtcdBefore("3.5.0")) { // too old for --join
            etcd.etcdctl().succeed(
                    "member", "add", replica.name(), "--learner", "--peer-urls", replica.peerUrl());
            replica.with(ProcessCluster.JOINING_FLAG);
        } else {
            replica.with("--join", etcd.clientUrl());
        }
    }

    /// Puts random keys, which take both memory and disk space.
    private void write(int megabytes) {
        byte[] key = new byte[192 << 10];
        for (int i = 0; i < 4 * megabytes; i++) {
            random.nextBytes(key);
            etcd.rpc().put(Base64.getEncoder().encodeToString(key), "");
        }
    }

    /// Makes etcd drop its log, so that the replica needs a snapshot.
    private void dropLog() throws IOException {
        for (int i = 0; i < 100; i++) {
            etcd.rpc().put("filler", "");
        }
        restartEtcd();
    }

    /// Ends the connections to the replica. etcd up to 3.5 may not obey SIGTERM while a peer is
    /// frozen.
    private void restartEtcd() throws IOException {
        etcd.kill();
        etcd.start().awaitLeader();
    }

    private void assertStops(String... texts) {
        assertEquals(REFUSED, replica.process().awaitExit(), replica.log());
        String last = replica.log().lines().filter(line -> line.contains("\"fatal\"")).findFirst()
                .orElseThrow();
        List.of(texts).forEach(text -> assertTrue(last.contains(text), last));
        write(1);
    }

    private void assertCatchesUp(Object... flags) throws IOException {
        replica.start(flags);
        write(1);
        cluster.requireEqualData("after the restart");
        assertEquals(List.of(), etcd.status().getErrorsList());
    }

    /// The status of a request without a body, which a member that gives its hash refuses with 400.
    private int hashStatus() throws IOException {
        return ((HttpURLConnection) replica.peerUrl().resolve("/members/hashkv").toURL()
                .openConnection()).getResponseCode();
    }

    @Test
    void outOfQuotaAndMemory() throws IOException {
        replica.with(SMALL_MEMORY, "--quota-backend-bytes=1000000").start();
        replica.process().await("the replica warns of its quota", () -> {
            write(1);
            return replica.log().contains("above its quota")
                    && replica.status().getDbSizeInUse() > 1_000_000;
        });
        replica.rpc().put("through", "the replica");
        String promotion =
                replica.etcdctl().run("member", "promote", Long.toHexString(replica.id())).output();
        assertTrue(promotion.contains("--quota-backend-bytes"), promotion);

        replica.process().signal("STOP");
        write(10);
        replica.kill();
        write(1);
        assertCatchesUp();

        Await.until("the replica has ended", () -> {
            write(1);
            return !replica.isRunning();
        });
        assertStops("too little memory", "--memory-limit");
        assertCatchesUp("--memory-limit=1g");
    }

    @Test
    void outOfDiskForASnapshotAndForTheLog() throws IOException {
        try (var disk = new SmallDisk(replica.directory(), "600m")) {
            replica.launchedBy(disk::enter).start();
            replica.process().signal("STOP");
            restartEtcd();
            write(5);
            dropLog();
            disk.fill();
            replica.process().signal("CONT");
            assertStops("too little disk space", "--data-dir", "snap.db");
            assertEquals(3, replica.log().lines()
                    .filter(line -> line.contains("receiving database snapshot")).count());

            disk.resize("600m");
            assertCatchesUp();
            disk.fill();
            Await.until("the replica has ended", () -> {
                write(1);
                return !replica.isRunning();
            });
            assertStops("too little disk space", "--data-dir", "df -i");
            disk.resize("900m");
            assertCatchesUp();
        }
    }

    @Test
    void aSnapshotThatOverflowsTheHeapCausesNoEndlessRestarts() throws IOException {
        write(150);
        dropLog();
        for (int start = 0; start < 5; start++) {
            // Java collects garbage many times before it gives up.
            assertEquals(3, replica.launch(SMALL_MEMORY).process().awaitExit(Duration.ofMinutes(4)),
                    replica.log());
            write(1);
        }
        replica.launch(SMALL_MEMORY);
        assertStops("keeps failing", "--memory-limit");
        assertCatchesUp("--memory-limit=2g");
    }

    @Test
    void aReplicaGivesItsHashOnlyWhenNoVoterMayRunEtcd() throws IOException {
        replica.start();
        assertEquals(503, hashStatus());
        replica.stop();
        etcd.stop();
        replica.launch().process().awaitLine("serving peer traffic");
        assertEquals(503, hashStatus());

        etcd.switchProgram(ServerProgram.KVD);
        etcd.start();
        Await.until("the replica gives its hash", () -> hashStatus() == 400);
    }
}
