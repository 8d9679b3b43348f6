package kv.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import kv.harness.Await;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.RpcClient;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Moves members of a cluster of three etcd members (Debian's, or `-Dkvd.etcd=PATH`) to kvd under
/// load, one after the other, and back. They keep their ids, no acknowledged write is lost, and all
/// members have the same data after each step.
@Tag("long")
@Timeout(1200)
@Tag("any-etcd")
class TakeoverIT {

    /// Number of times that the whole cluster moves to kvd and back. With 0, one member moves once.
    private static final int MOVES = Integer.getInteger("kvd.moves", 0);
    private static final int WRITERS = 3;
    private static final int PUTS = 100;

    private final Set<String> acknowledged = new ConcurrentSkipListSet<>();
    @AutoClose
    private ProcessCluster cluster;
    private volatile boolean over;

    @Test
    void aClusterMovesToKvdAndBack(@TempDir Path directory) throws IOException {
        cluster = new ProcessCluster(directory).add(3, ServerProgram.etcd()).start();
        List<ProcessMember> members = cluster.members();
        List<Long> ids = members.stream().map(ProcessMember::id).toList();
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < WRITERS; i++) {
                int writer = i;
                clients.execute(() -> write(writer));
            }
            try {
                moveThereAndBack(MOVES == 0 ? members.subList(0, 1) : members);
                for (int move = 1; move < MOVES; move++) {
                    moveThereAndBack(members);
                }
            } finally {
                over = true;
            }
        }
        assertEquals(ids, members.stream().map(ProcessMember::id).toList());
        Set<String> missing = new TreeSet<>(acknowledged);
        missing.removeAll(keys());
        assertEquals(Set.of(), missing);
    }

    private void moveThereAndBack(List<ProcessMember> moving) throws IOException {
        startAndCompare("before the move");
        for (ProcessMember member : moving) {
            member.stop();
            member.switchProgram(ServerProgram.KVD);
            startAndCompare(member.name() + " is kvd");
        }
        for (ProcessMember member : moving) {
            member.stop();
            member.migrateTo(ServerProgram.etcd(), false);
            startAndCompare(member.name() + " is etcd again");
        }
    }

    private void startAndCompare(String stage) throws IOException {
        cluster.start();
        int least = acknowledged.size() + PUTS;
        Await.until("there are more writes: " + stage, () -> acknowledged.size() >= least);
        cluster.requireEqualData(stage);
    }

    /// Writes each key once. The requests go to different members.
    private void write(int writer) {
        for (int n = 0; !over; n++) {
            String key = writer + "/" + n;
            try {
                cluster.member(1 + (writer + n) % 3).rpc().put(key, "");
                acknowledged.add(key);
            } catch (StatusRuntimeException stopped) {
                Await.pause(1); // unknown outcome: the next key goes to the next member
            }
        }
    }

    private Set<String> keys() {
        return cluster.member(1).rpc().range(RpcClient.allKeys().setKeysOnly(true)).getKvsList()
                .stream().map(kv -> kv.getKey().toStringUtf8()).collect(Collectors.toSet());
    }
}
