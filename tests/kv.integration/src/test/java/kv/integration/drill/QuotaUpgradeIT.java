package kv.integration.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import kv.harness.Await;
import kv.harness.LinkedImage;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.RpcClient;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Upgrades three members under writes, sets a quota, rolls back and upgrades again. The quota
/// must then count the keys that the previous release has written.
@Tag("long")
@Tag("released")
@Timeout(600)
class QuotaUpgradeIT {

    private final AtomicInteger keyCount = new AtomicInteger();
    private volatile boolean writing;

    @Test
    void aQuotaSurvivesARollback(@TempDir Path folder) throws IOException {
        ServerProgram released = ServerProgram.kvd(LinkedImage.released());
        try (ProcessCluster cluster = new ProcessCluster(folder).add(3, released).start()) {
            restartAll(cluster, ServerProgram.KVD);
            cluster.leader().rpc().put("_kvd/quotas//tenant/", "{\"keys\":2}");
            cluster.leader().rpc().put("/tenant/a", "before the rollback");
            restartAll(cluster, released);
            cluster.leader().rpc().put("/tenant/b", "after the rollback");
            restartAll(cluster, ServerProgram.KVD);
            for (ProcessMember member : cluster.members()) {
                assertEquals(keyCount.get() + 3,
                        member.rpc().range(RpcClient.allKeys().setCountOnly(true)).getCount());
                String error = assertThrows(StatusRuntimeException.class,
                        () -> member.rpc().put("/tenant/c", "too many")).getMessage();
                assertTrue(error.contains("2 of 2 keys are used"), error);
            }
        }
    }

    private void restartAll(ProcessCluster cluster, ServerProgram program) throws IOException {
        for (int number = 1; number <= 3; number++) {
            ProcessMember other = cluster.member(number % 3 + 1);
            writing = true;
            final CompletableFuture<Void> writes =
                    CompletableFuture.runAsync(() -> write(other), Thread::startVirtualThread);
            try {
                cluster.member(number).stop();
                cluster.member(number).switchProgram(program);
                cluster.member(number).start();
            } finally {
                writing = false;
            }
            writes.join();
        }
        cluster.requireEqualData("after a rolling restart");
    }

    private void write(ProcessMember member) {
        do {
            member.rpc().put("/load/" + keyCount.incrementAndGet(), "value");
            Await.pause(20);
        } while (writing);
    }
}
