package kv.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.mvccpb.KeyValue;
import kv.harness.Await;
import kv.harness.ProcessMember;
import kv.harness.RpcClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Kills the server at random moments. Runs once with each durable engine. Each write has a unique
/// key, so the store sorted by revision is the complete history. It must contain every acknowledged
/// write at its revision, nothing that was not sent, nothing twice, and all revisions.
@Tag("faults")
class KillIT {

    private static final int CLIENTS = 16;
    private static final int MAX_LIFE_MS = 700;

    private final Set<String> sent = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();

    @Test
    void keepsAllAcknowledgedWrites(@TempDir Path directory) throws IOException {
        run("rocksdb", 6, directory);
    }

    @Tag("long")
    @Test
    void keepsThemWithMapdb(@TempDir Path directory) throws IOException {
        run("mapdb", 4, directory);
    }

    private void run(String engine, int ordinary, Path directory) throws IOException {
        int rounds = Integer.getInteger("kvd.kills", ordinary);
        String flag = "--storage-engine=" + engine;
        long seed = Long.getLong("kvd.seed", System.nanoTime());
        System.out.println("KillIT: " + engine + ", seed " + seed);
        SplittableRandom random = new SplittableRandom(seed);
        for (int round = 0; round < rounds; round++) {
            try (ProcessMember server = ProcessMember.kvd(directory).start(flag)) {
                check(server, "seed " + seed + ", round " + round);
                loadAndKill(server, round, random.nextInt(MAX_LIFE_MS));
            }
        }
        try (ProcessMember server = ProcessMember.kvd(directory).start(flag)) {
            check(server, "seed " + seed + ", at the end");
        }
        assertTrue(acknowledged.size() > rounds, "too few writes were acknowledged");
        System.out.println("KillIT: " + acknowledged.size() + " of " + sent.size()
                + " writes were acknowledged in " + rounds + " server starts");
    }

    private void loadAndKill(ProcessMember server, int round, int lifeMs) {
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int client = 0; client < CLIENTS; client++) {
                String prefix = round + "/" + client + "/";
                clients.execute(() -> putUntilRefused(server.rpc(), prefix));
            }
            Await.pause(lifeMs);
            server.kill();
        }
    }

    private void putUntilRefused(RpcClient rpc, String prefix) {
        for (int n = 0;; n++) {
            String key = prefix + n;
            sent.add(key);
            try {
                acknowledged.put(key, rpc.put(key, "value of " + key));
            } catch (StatusRuntimeException killed) {
                return;
            }
        }
    }

    private void check(ProcessMember server, String when) {
        List<KeyValue> history = server.rpc().range(RpcClient.allKeys()
                .setSortTarget(RangeRequest.SortTarget.MOD)
                .setSortOrder(RangeRequest.SortOrder.ASCEND)).getKvsList();
        for (int i = 0; i < history.size(); i++) {
            KeyValue kv = history.get(i);
            String key = kv.getKey().toStringUtf8();
            assertEquals(i + 2L, kv.getModRevision(), when + ": a revision is missing");
            assertEquals(1, kv.getVersion(), when + ": written twice: " + key);
            assertTrue(sent.contains(key), when + ": never sent: " + key);
            assertEquals("value of " + key, kv.getValue().toStringUtf8(), when);
        }
        acknowledged.forEach((key, revision) -> {
            assertTrue(revision - 2 < history.size(), when + ": lost " + key);
            assertEquals(key, history.get((int) (revision - 2)).getKey().toStringUtf8(), when);
        });
    }
}
