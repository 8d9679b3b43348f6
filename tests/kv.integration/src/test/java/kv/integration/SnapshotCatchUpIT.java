package kv.integration;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests two members that need log entries which the leader no longer has, while clients write: one
/// that was down and one that is new. Both must catch up from a snapshot.
@Tag("slow")
@Timeout(180)
class SnapshotCatchUpIT {

    private static final List<String> SHORT_LOG =
            List.of("--snapshot-count", "50", "--snapshot-catchup-entries", "10");
    private static final int WRITES = 400;
    private static final int KEYS = 100;

    /// Time after which the log has certainly been truncated. The leader truncates it at most every
    /// two seconds, and keeps the entries that a recently connected member needs.
    private static final long UNTIL_CUT_MS = 5_000;

    private final AtomicInteger written = new AtomicInteger();
    private volatile boolean over;

    @AutoClose
    private ProcessCluster cluster;

    @Test
    void membersBehindTheLogReceiveASnapshotUnderLoad(@TempDir Path directory) throws Exception {
        cluster = ProcessCluster.ofThree(directory, SHORT_LOG).start();
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            clients.execute(this::writeUntilOver);
            loseAndAddMembers();
        }
        cluster.requireEqualData("after the snapshots");
        cluster.member(3).kill();
        cluster.start().requireEqualData("after a restart");
    }

    private void loseAndAddMembers() throws IOException {
        try {
            catchUp(cluster.member(3));
            joinAnother();
        } finally {
            over = true;
        }
    }

    private void catchUp(ProcessMember down) throws IOException {
        down.kill();
        Await.pause(UNTIL_CUT_MS);
        int before = written.get();
        Await.until("enough entries are written", () -> written.get() > before + WRITES);
        Await.pause(UNTIL_CUT_MS);
        down.launch().awaitLeader();
        awaitSnapshot(down);
    }

    private void joinAnother() throws IOException {
        ProcessMember another = cluster.add(ServerProgram.KVD);
        ExternalCommand etcdctl = cluster.member(1).etcdctl();
        Await.until("all members have been connected for long enough", () -> etcdctl.run(
                "member", "add", "m4", "--peer-urls=" + another.peerUrl()).exitCode() == 0);
        another.launch(ProcessCluster.JOINING_FLAG);
        awaitSnapshot(another);
        another.awaitLeader();
    }

    /// Waits until a member has installed a snapshot. Then the record in its data directory names a
    /// new engine directory.
    private static void awaitSnapshot(ProcessMember member) throws IOException {
        Path record = member.directory().resolve("member/storage-engine");
        Await.until(member.name() + " got a snapshot",
                () -> Files.exists(record) && Files.readAllLines(record).size() == 2);
    }

    private void writeUntilOver() {
        for (int n = 0; !over; n++) {
            try {
                cluster.member(1).rpc().put("k" + n % KEYS, "v" + n);
                written.incrementAndGet();
            } catch (StatusRuntimeException refused) {
                Await.pause(1);
            }
        }
    }
}
