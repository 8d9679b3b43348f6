package kv.integration.upkeep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.CompactionResponse;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberAddResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.harness.Await;
import kv.harness.ExternalProgram;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.ServerProgram;
import kv.testing.HostFeature;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Counts the syncs with which a member loads a snapshot, as docs/internals/performance.md says
/// them.
@Tag("long")
class SnapshotSyncsIT {

    private static final int MB = 1_000_000;
    private static final int PUTS_PER_TXN = 100;

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"rocksdb, 15, 20", "rocksdb, 79, 60", "mapdb, 15, 10", "mapdb, 79, 18"})
    void aSnapshotIsLoadedWithFewSyncs(String engine, int megabytes, int mostSyncs)
            throws IOException {
        HostFeature.STRACE.ifMissing(Assumptions::abort);
        Path strace = ExternalProgram.require("strace", "strace");
        Path trace = folder.resolve("trace");
        try (ProcessCluster cluster = new ProcessCluster(folder, "--storage-engine=" + engine,
                "--snapshot-catchup-entries=1", "--memory-limit=4g")
                .add(1, ServerProgram.KVD).start()) {
            ProcessMember leader = cluster.member(1);
            fill(leader, megabytes);
            ProcessMember learner = cluster.add(ServerProgram.KVD).with(ProcessCluster.JOINING_FLAG)
                    .launchedBy(kvd -> kvd.wrappedBy(strace, "-D", "-f", "--seccomp-bpf", "-y",
                            "-o", trace, "-e", "trace=fdatasync,fsync"));
            leader.rpc().unary("etcdserverpb.Cluster/MemberAdd", MemberAddRequest.newBuilder()
                    .setIsLearner(true).addPeerURLs(learner.peerUrl().toString()).build(),
                    MemberAddResponse.getDefaultInstance());
            learner.start();
            Await.until("the snapshot is installed",
                    () -> learner.log().contains("applied snapshot"));
            long revision = leader.revision();
            assertEquals(leader.hashKv(revision), learner.hashKv(revision));

            List<String> loading = syncsOfTheLoad(Files.readAllLines(trace));
            assertTrue(loading.stream().anyMatch(line -> line.contains(engine + ".0")));
            assertTrue(loading.size() <= mostSyncs,
                    () -> loading.size() + " syncs:\n" + String.join("\n", loading));
        }
    }

    /// The load begins and ends with a sync of the folder that has the snapshot's marker.
    private static List<String> syncsOfTheLoad(List<String> trace) {
        List<String> syncs = trace.stream().filter(line -> line.contains("sync(")).toList();
        int[] markers = IntStream.range(0, syncs.size())
                .filter(i -> syncs.get(i).contains("/snap>")).toArray();
        return syncs.subList(markers[markers.length - 2], markers[markers.length - 1] + 1);
    }

    /// Half of the bytes are small values and half large ones, because RocksDB has files for each.
    private static void fill(ProcessMember leader, int megabytes) throws IOException {
        Random random = new Random(1);
        for (int first = 0; first < megabytes * MB / 6_000; first += PUTS_PER_TXN) {
            TxnRequest.Builder puts = TxnRequest.newBuilder();
            for (int key = first; key < first + PUTS_PER_TXN; key++) {
                byte[] value = new byte[key % 4 == 0 ? 12_300 : 3_900];
                random.nextBytes(value);
                puts.addSuccess(RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("k" + key))
                        .setValue(ByteString.copyFrom(value))));
            }
            leader.rpc().unary(
                    "etcdserverpb.KV/Txn", puts.build(), TxnResponse.getDefaultInstance());
        }
        // A compaction ends with a sync of the engine, which releases the log.
        leader.rpc().unary("etcdserverpb.KV/Compact", CompactionRequest.newBuilder()
                .setRevision(1).setPhysical(true).build(), CompactionResponse.getDefaultInstance());
        Await.until("the log is released", () -> leader.log().contains("saved snapshot to disk"));
    }
}
