package kv.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveResponse;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberAddResponse;
import kv.api.pb.etcdserverpb.MemberPromoteRequest;
import kv.api.pb.etcdserverpb.MemberPromoteResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.mvccpb.KeyValue;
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

/// Runs a kvd member in a cluster of real etcd members (Debian's, or `-Dkvd.etcd=PATH`) under load.
/// It joins as a learner through a snapshot, is promoted, becomes leader, sends a snapshot to a
/// third etcd member and transfers leadership back. All members must have the same data after each
/// stage.
@Tag("slow")
@Timeout(300)
@Tag("any-etcd")
class MixedClusterIT {

    private static final int PUTS = 100;

    /// Pause between writes in milliseconds. etcd 3.7 keeps only 5,000 log entries for a member
    /// that joins, so the writes must not be too fast.
    private static final long REST_MS = 5;

    private final AtomicInteger puts = new AtomicInteger();
    @AutoClose
    private ProcessCluster cluster;
    private volatile boolean over;

    @Test
    void aKvdMemberJoinsLeadsAndStepsDown(@TempDir Path directory) throws IOException {
        ServerProgram etcd = ServerProgram.etcd();
        cluster = new ProcessCluster(directory, "--strict-reconfig-check=false");
        cluster.add(etcd).with(etcd.shortLogFlags());
        cluster.add(etcd).with(etcd.shortLogFlags());
        cluster.start();
        try (ExecutorService client = Executors.newVirtualThreadPerTaskExecutor()) {
            client.execute(this::writeUntilOver);
            goThroughStages(cluster.member(1), etcd);
        }
    }

    private void goThroughStages(ProcessMember first, ServerProgram etcd) throws IOException {
        try {
            awaitPuts();
            ProcessMember kvd = join(first, ServerProgram.KVD);
            requireSnapshot(kvd, "receive");
            stageOfALearner(first, kvd);
            promote(first, kvd.id());
            stage("a voter");
            ProcessMember leader = cluster.leader();
            leader.transferLeadershipTo(kvd);
            stage("the leader");
            requireTimeToLive(first);
            ProcessMember third = join(kvd, etcd);
            requireSnapshot(kvd, "send");
            promote(kvd, third.id());
            stage("the sender of a snapshot");
            kvd.transferLeadershipTo(leader);
            stage("a follower again");
        } finally {
            over = true;
        }
    }

    private ProcessMember join(ProcessMember first, ServerProgram program) throws IOException {
        ProcessMember joining = cluster.add(program);
        first.rpc().unary("etcdserverpb.Cluster/MemberAdd", MemberAddRequest.newBuilder()
                        .addPeerURLs(joining.peerUrl().toString()).setIsLearner(true).build(),
                MemberAddResponse.getDefaultInstance());
        joining.launch(ProcessCluster.JOINING_FLAG).awaitLeader();
        return joining;
    }

    /// Fails unless a new member has received a snapshot. This is tested for snapshots from etcd
    /// and from kvd.
    private static void requireSnapshot(ProcessMember kvd, String way) throws IOException {
        Await.until("kvd counts a snapshot: " + way,
                () -> kvd.metric("etcd_network_snapshot_" + way + "_success") > 0);
    }

    /// A follower asks its leader for the remaining time of a lease.
    private static void requireTimeToLive(ProcessMember follower) {
        long lease = follower.rpc().unary("etcdserverpb.Lease/LeaseGrant",
                LeaseGrantRequest.newBuilder().setTTL(600).build(),
                LeaseGrantResponse.getDefaultInstance()).getID();
        assertEquals(600, follower.rpc().unary("etcdserverpb.Lease/LeaseTimeToLive",
                LeaseTimeToLiveRequest.newBuilder().setID(lease).build(),
                LeaseTimeToLiveResponse.getDefaultInstance()).getGrantedTTL());
    }

    private static void promote(ProcessMember first, long id) throws IOException {
        Await.until("the learner can be promoted", () -> {
            try {
                first.rpc().unary("etcdserverpb.Cluster/MemberPromote",
                        MemberPromoteRequest.newBuilder().setID(id).build(),
                        MemberPromoteResponse.getDefaultInstance());
                return true;
            } catch (StatusRuntimeException behind) {
                return false;
            }
        });
    }

    /// Compares the data of a learner with that of another member. Learners reject hash requests
    /// but serve serializable reads.
    private void stageOfALearner(ProcessMember first, ProcessMember learner) throws IOException {
        awaitPuts();
        long revision = first.revision();
        Await.until("the learner has revision " + revision,
                () -> learner.revision() >= revision);
        assertTrue(learner.status().getIsLearner());
        assertEquals(everything(first, revision), everything(learner, revision));
    }

    private static List<KeyValue> everything(ProcessMember member, long revision) {
        return member.rpc().range(RpcClient.allKeys().setRevision(revision).setSerializable(true))
                .getKvsList();
    }

    private void stage(String what) throws IOException {
        awaitPuts();
        long revision = cluster.requireEqualData("while kvd is " + what);
        assertTrue(revision > PUTS, "too few writes");
        System.out.println("MixedClusterIT: kvd is " + what + ", revision " + revision);
    }

    private void awaitPuts() throws IOException {
        int least = puts.get() + PUTS;
        Await.until("there are more writes", () -> puts.get() >= least);
    }

    private void writeUntilOver() {
        for (int n = 0; !over; n++) {
            List<ProcessMember> members = cluster.members();
            ProcessMember at = members.get(n % members.size());
            Await.pause(REST_MS);
            try {
                write(at, n);
                puts.incrementAndGet();
            } catch (StatusRuntimeException refused) {
                // The member is a learner or has no leader at the moment; try the next one.
            }
        }
    }

    private static void write(ProcessMember at, int n) {
        ByteString key = ByteString.copyFromUtf8("key" + n % 50);
        if (n % 10 == 0) {
            long lease = at.rpc().unary("etcdserverpb.Lease/LeaseGrant",
                    LeaseGrantRequest.newBuilder().setTTL(600).build(),
                    LeaseGrantResponse.getDefaultInstance()).getID();
            at.rpc().unary("etcdserverpb.KV/Put",
                    PutRequest.newBuilder().setKey(key).setLease(lease).build(),
                    PutResponse.getDefaultInstance());
            return;
        }
        at.rpc().unary("etcdserverpb.KV/Txn", TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder()
                        .setKey(key).setValue(ByteString.copyFromUtf8("value" + n))))
                .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(DeleteRangeRequest
                        .newBuilder().setKey(ByteString.copyFromUtf8("key" + (n + 7) % 50))))
                .build(), TxnResponse.getDefaultInstance());
    }
}
