package kv.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.harness.Await;
import kv.harness.LinkedImage;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.RpcClient;
import kv.integration.program.S3Server;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Three members under load write their backup to a real S3 server. The leader changes once. Then
/// all are killed and lose their disks. The backup is restored for a new cluster of kvd, and as a
/// snapshot file for etcd: Debian's, or the one in `-Dkvd.etcd=PATH`.
@Tag("long")
@Tag("alone")
@Tag("s3")
@Timeout(600)
class DisasterIT {

    private static final int CLIENTS_PER_MEMBER = 2;
    private static final long MAX_BACKUP_LAG_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long LOAD_MS = 7000;
    private static final long PUT_PAUSE_MS = 5;

    @TempDir
    Path temp;

    private final Queue<Write> acknowledged = new ConcurrentLinkedQueue<>();
    private volatile boolean loading = true;
    @AutoClose
    private ProcessCluster cluster;
    private Map<String, String> environment;
    private String backupUrl;

    /// An acknowledged put, whose value equals its key.
    private record Write(String key, long revision, long acknowledgedNs) {
    }

    @Test
    void onlyTheLastFiveSecondsAreLost() throws IOException {
        try (S3Server s3 = new S3Server(temp.resolve("s3"))) {
            environment = s3.environment();
            backupUrl =
                    "s3://" + S3Server.BUCKET + "/kvd?region=us-east-1&endpoint=" + s3.endpoint();
            cluster = ProcessCluster.ofThree(temp);
            cluster.members().forEach(member -> member.launchedBy(
                    kvd -> kvd.withEnv(environment).with("--backup-url", backupUrl)));
            s3.awaitBucket();
            cluster.start();
            Await.until("the first snapshot is stored",
                    () -> cluster.leader().metric("kvd_backup_revision") > 0);
            final long killedNs = loadAndKill();
            for (ProcessMember member : cluster.members()) {
                member.deleteData();
            }

            Path file = temp.resolve("restored.db");
            String printed = restore("--snapshot-file", file, "--bump-revision", "0");
            ProcessMember restored = restoreMember(
                    printed.replaceFirst("(?s).*must restore with ([^\n]*).*", "$1"));
            assertWrites(restored, killedNs - MAX_BACKUP_LAG_NS);
            assertSameHashInEtcd(restored, file);
        }
    }

    /// @return the value of `System.nanoTime()` just before the first member is killed
    private long loadAndKill() throws IOException {
        List<ProcessMember> members = cluster.members();
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                for (int i = 0; i < CLIENTS_PER_MEMBER * members.size(); i++) {
                    ProcessMember member = members.get(i % members.size());
                    String prefix = "/load/" + i + "/";
                    clients.execute(() -> write(member, prefix));
                }
                Await.until("clients write", () -> acknowledged.size() > 100);
                ProcessMember leader = cluster.leader();
                leader.transferLeadershipTo(members.get((members.indexOf(leader) + 1) % 3));
                Await.pause(LOAD_MS);
                long killedNs = System.nanoTime();
                members.forEach(ProcessMember::kill);
                return killedNs;
            } finally {
                loading = false;
            }
        }
    }

    private void write(ProcessMember member, String prefix) {
        // A put may be dropped while the leader changes, so it gets a short deadline.
        try (RpcClient rpc = new RpcClient(member.clientUrl(), Await.TIMEOUT_FACTOR)) {
            for (int i = 0; loading; i++) {
                put(rpc, prefix + i).ifPresent(acknowledged::add);
                Await.pause(PUT_PAUSE_MS);
            }
        }
    }

    private static Optional<Write> put(RpcClient rpc, String key) {
        try {
            long revision = rpc.put(key, key);
            return Optional.of(new Write(key, revision, System.nanoTime()));
        } catch (StatusRuntimeException unknown) {
            return Optional.empty();
        }
    }

    private ProcessMember restoreMember(String point) throws IOException {
        cluster.remove(cluster.member(2));
        cluster.remove(cluster.member(3));
        ProcessMember member = cluster.member(1);
        restore(List.of(point.split(" ")), member.identityFlags());
        return member.launchedBy(UnaryOperator.identity()).start();
    }

    private String restore(Object... flags) throws IOException {
        return LinkedImage.BUILT.kvd().withEnv(environment).with("backup", "restore", backupUrl)
                .succeed(flags);
    }

    /// Asserts that the restored member has every write up to its revision, and every write that
    /// was acknowledged before `promisedNs`.
    private void assertWrites(ProcessMember member, long promisedNs) {
        RangeResponse all = member.rpc().range(RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("/load/"))
                .setRangeEnd(ByteString.copyFromUtf8("/load0")));
        Map<String, Long> revisions = all.getKvsList().stream()
                .filter(kv -> kv.getKey().equals(kv.getValue())).collect(Collectors.toMap(
                        kv -> kv.getKey().toStringUtf8(), kv -> kv.getModRevision()));
        for (Write write : acknowledged) {
            long earlierNs = promisedNs - write.acknowledgedNs();
            if (earlierNs > 0 || write.revision() <= all.getHeader().getRevision()) {
                assertEquals(write.revision(), revisions.get(write.key()),
                        write + ", " + earlierNs + " ns before the last five seconds");
            }
        }
    }

    private void assertSameHashInEtcd(ProcessMember member, Path file) throws IOException {
        try (ProcessMember etcd = ProcessMember.etcd(temp.resolve("etcd")).restore(file).start()) {
            HashKVResponse hash = etcd.rpc().unary("etcdserverpb.Maintenance/HashKV",
                    HashKVRequest.getDefaultInstance(), HashKVResponse.getDefaultInstance());
            long revision = hash.getHeader().getRevision();
            assertEquals(revision, member.revision());
            assertEquals(hash.getHash(), member.hashKv(revision));
        }
    }
}
