package kv.integration.sick;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.RpcClient;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Cuts the power of a real file system under members and commands. `-Dkvd.seed=N` repeats the
/// times of a run.
@Tag("long")
@Tag("power")
class PowerCutIT {

    private static final int ROUNDS = 4;
    private static final int CLIENTS = 6;
    private static final String PADDING = "x".repeat(5_000);

    private final long seed = Long.getLong("kvd.seed", System.nanoTime());
    private final SplittableRandom random = new SplittableRandom(seed);
    private final AtomicInteger keyCount = new AtomicInteger();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private LoopDisk disk;

    @BeforeEach
    void mount(@TempDir Path folder) throws IOException {
        disk = new LoopDisk(folder.resolve("disk"));
    }

    @AfterEach
    void unmount() throws IOException {
        disk.close();
    }

    @ParameterizedTest
    @CsvSource({"rocksdb, 1", "mapdb, 1", "rocksdb, 3", "mapdb, 3"})
    void noAcknowledgedWriteIsLost(String engine, int members) throws IOException {
        try (var cluster = new ProcessCluster(
                disk.root(), "--storage-engine=" + engine, "--snapshot-count=100")) {
            cluster.add(members, ServerProgram.KVD).start();
            for (int round = 0; round < ROUNDS; round++) {
                writeAndKill(cluster.members());
                if (round % 2 == 1) {
                    killDuringStart(cluster.members());
                }
                disk.cutPower();
                for (ProcessMember member : cluster.start().members()) {
                    assertEquals(Set.of(), lostAt(member), "seed " + seed + ", round " + round);
                }
            }
            cluster.requireEqualData("seed " + seed);
        }
    }

    /// The control: it shows that a cut discards what is not synced.
    @Test
    void withoutSyncsWritesAreLost() throws IOException {
        try (ProcessMember member = ProcessMember.kvd(disk.root()).with("--storage-engine=heap")) {
            member.start().stop();
            writeAndKill(List.of(member.start("--unsafe-no-fsync")));
            disk.cutPower();

            assertFalse(lostAt(member.start()).isEmpty());
        }
    }

    @Test
    void aMembersOwnCertificateSurvives() throws IOException {
        try (ProcessMember member = ProcessMember.kvd(disk.root())) {
            member.start("--peer-auto-tls", "--listen-peer-urls=https://127.0.0.1:0").kill();

            assertSurvives(member.directory().resolve("fixtures"));
        }
    }

    @Test
    void theFilesOfInitSurvive() throws IOException {
        Path folder = disk.root().resolve("new/cluster");
        for (String command : List.of("m1=127.0.0.1", "member m2=127.0.0.2", "user app", "renew")) {
            LinkedImage.BUILT.kvd().with("init").with((Object[]) command.split(" "))
                    .succeed("--dir", folder);

            assertSurvives(folder);
        }
    }

    private void assertSurvives(Path folder) throws IOException {
        var checksums = ExternalCommand.script("find \"$1\" -type f -exec cksum {} + | sort");
        String before = checksums.succeed(folder);
        disk.cutPower();
        assertTrue(before.contains(".pem"), before);
        assertEquals(before, checksums.succeed(folder));
    }

    private void writeAndKill(List<ProcessMember> members) throws IOException {
        int before = acknowledged.size();
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int client = 0; client < CLIENTS; client++) {
                RpcClient rpc = members.get(client % members.size()).rpc();
                clients.execute(() -> putUntilRefused(rpc));
            }
            try {
                Await.until("writes", () -> acknowledged.size() > before + CLIENTS);
                Await.pause(random.nextInt(2_500));
            } finally {
                members.forEach(ProcessMember::kill);
            }
        }
    }

    private void killDuringStart(List<ProcessMember> members) throws IOException {
        for (ProcessMember member : members) {
            member.launch();
        }
        Await.pause(random.nextInt(1_500));
        members.forEach(ProcessMember::kill);
    }

    private void putUntilRefused(RpcClient rpc) {
        try {
            while (true) {
                String key = "key" + keyCount.incrementAndGet();
                rpc.put(key, key + PADDING);
                acknowledged.add(key);
            }
        } catch (StatusRuntimeException _) {
            // The member was killed.
        }
    }

    private Set<String> lostAt(ProcessMember member) {
        Set<String> lost = new TreeSet<>(acknowledged);
        member.rpc().range(RpcClient.allKeys().setKeysOnly(true)).getKvsList()
                .forEach(row -> lost.remove(row.getKey().toStringUtf8()));
        member.rpc().unary("etcdserverpb.Maintenance/HashKV", HashKVRequest.getDefaultInstance(),
                HashKVResponse.getDefaultInstance()); // reads all values, with their checksums
        return lost;
    }
}
