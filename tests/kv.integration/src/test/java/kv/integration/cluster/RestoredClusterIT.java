package kv.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPInputStream;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberAddResponse;
import kv.api.pb.etcdserverpb.MemberPromoteRequest;
import kv.api.pb.etcdserverpb.MemberPromoteResponse;
import kv.api.pb.etcdserverpb.MemberRemoveRequest;
import kv.api.pb.etcdserverpb.MemberRemoveResponse;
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

/// Starts a cluster of two members from a restored snapshot, adds three learners, promotes them and
/// removes the first two. The restored keys are in no log entry, but the new members must have
/// them. `-Dkvd.etcd=PATH` with etcd 3.7 or later makes one of the new members a real etcd; older
/// versions cannot join a cluster that kvd has created.
@Tag("long")
@Timeout(300)
@Tag("newer-etcd")
class RestoredClusterIT {

    private static final Path SNAPSHOT = Path.of(System.getProperty("kvd.root"),
            "tests", "golden", "disk", "snapshots", "v3.7.1-keys5000.db.gz");

    @TempDir
    Path directory;

    @AutoClose
    private ProcessCluster cluster;

    @Test
    void newMembersKeepTheRestoredKeys() throws IOException {
        cluster = new ProcessCluster(
                directory, "--strict-reconfig-check=false", "--max-learners=3");
        List<ProcessMember> restored = cluster.add(2, ServerProgram.KVD).members();
        restore();
        long keys = keys(restored.getFirst());
        List<ProcessMember> newcomers =
                List.of(cluster.add(ServerProgram.KVD), cluster.add(ServerProgram.KVD),
                        cluster.add(ServerProgram.givenEtcd().orElse(ServerProgram.KVD)));
        grow(newcomers);
        for (ProcessMember old : restored) {
            remove(old, newcomers.getFirst());
            cluster.remove(old);
        }

        ProcessMember first = newcomers.getFirst();
        first.awaitLeader();
        first.rpc().put("later", "");
        cluster.requireEqualData("without the restored members");
        for (ProcessMember member : newcomers) {
            assertEquals(keys + 1, keys(member), member.name());
        }
    }

    private void restore() throws IOException {
        Path snapshot = directory.resolve("snapshot.db");
        try (InputStream content = new GZIPInputStream(Files.newInputStream(SNAPSHOT))) {
            Files.copy(content, snapshot);
        }
        for (ProcessMember member : cluster.members()) {
            member.restore(snapshot, "--skip-hash-check");
        }
        cluster.start();
    }

    private void grow(List<ProcessMember> newcomers) throws IOException {
        ProcessMember first = cluster.member(1);
        for (ProcessMember newcomer : newcomers) {
            change("add " + newcomer.name(), "Peer URLs already exists", () ->
                    first.rpc().unary("etcdserverpb.Cluster/MemberAdd", MemberAddRequest
                                    .newBuilder().addPeerURLs(newcomer.peerUrl().toString())
                                    .setIsLearner(true).build(),
                            MemberAddResponse.getDefaultInstance()));
        }
        for (ProcessMember newcomer : newcomers) {
            newcomer.launch(ProcessCluster.JOINING_FLAG);
        }
        for (ProcessMember newcomer : newcomers) {
            newcomer.awaitLeader();
            promote(first, newcomer.id());
        }
    }

    private static void promote(ProcessMember first, long id) throws IOException {
        change("promote a learner", "can only promote a learner member", () ->
                first.rpc().unary("etcdserverpb.Cluster/MemberPromote",
                        MemberPromoteRequest.newBuilder().setID(id).build(),
                        MemberPromoteResponse.getDefaultInstance()));
    }

    private static void remove(ProcessMember old, ProcessMember asked) throws IOException {
        long id = old.id();
        change("remove " + old.name(), "member not found", () ->
                asked.rpc().unary("etcdserverpb.Cluster/MemberRemove",
                        MemberRemoveRequest.newBuilder().setID(id).build(),
                        MemberRemoveResponse.getDefaultInstance()));
        assertEquals(0, old.process().awaitExit());
    }

    /// Repeats a membership change until it is done. On a busy machine, the response may be lost
    /// with the leader although the change was made.
    ///
    /// @param done the error message if the change has already been made
    private static void change(String what, String done, Runnable request) throws IOException {
        Await.until(what, () -> {
            try {
                request.run();
                return true;
            } catch (StatusRuntimeException refusal) {
                return String.valueOf(refusal.getStatus().getDescription()).contains(done);
            }
        });
    }

    private static long keys(ProcessMember member) {
        return member.rpc().range(RpcClient.allKeys().setCountOnly(true)).getCount();
    }
}
