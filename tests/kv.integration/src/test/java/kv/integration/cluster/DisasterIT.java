package kv.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.integration.program.Await;
import kv.integration.program.ClusterMember;
import kv.integration.program.RealEtcd;
import kv.integration.program.RunningServer;
import kv.integration.program.S3Server;
import kv.integration.wire.Rpc;
import org.junit.jupiter.api.AfterEach;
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
    private static final long PROMISED_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long LOAD_MS = 7000;
    private static final long PUT_PAUSE_MS = 5;

    @TempDir
    Path temp;

    private final List<ClusterMember> members = new ArrayList<>();
    private final Queue<Write> acknowledged = new ConcurrentLinkedQueue<>();
    private volatile boolean loading = true;
    private Map<String, String> environment;
    private String url;

    /// A put whose value is its key.
    private record Write(String key, long revision, long acknowledgedNs) {
    }

    @AfterEach
    void end() {
        members.forEach(ClusterMember::close);
    }

    @Test
    void onlyTheLastFiveSecondsAreLost() throws IOException {
        try (S3Server s3 = new S3Server(temp.resolve("s3"))) {
            environment = s3.environment();
            url = "s3://" + S3Server.BUCKET + "/kvd?region=us-east-1&endpoint=" + s3.endpoint();
            for (String name : List.of("a", "b", "c")) {
                members.add(ClusterMember.kvd(name, temp).withEnvironment(environment));
            }
            s3.awaitBucket();
            startAll();
            Await.until("the first snapshot is stored",
                    () -> leader().metric("kvd_backup_revision") > 0);
            final long killedNs = loadAndKill();
            for (ClusterMember member : members) {
                member.loseData();
            }

            Path file = temp.resolve("restored.db");
            String printed = restore("--snapshot-file", file.toString(), "--bump-revision", "0");
            ClusterMember restored = restoreMember(
                    printed.replaceFirst("(?s).*must restore with ([^\n]*).*", "$1"));
            assertWrites(restored, killedNs - PROMISED_NS);
            assertSameHashInEtcd(restored, file);
        }
    }

    private void startAll() throws IOException {
        for (ClusterMember member : members) {
            member.start("--initial-cluster", ClusterMember.initialCluster(members),
                    "--backup-url", url);
        }
        for (ClusterMember member : members) {
            member.awaitLeader();
        }
    }

    private ClusterMember leader() {
        return members.stream().filter(ClusterMember::leads).findFirst()
                .orElse(members.getFirst());
    }

    /// @return the time before the first kill
    private long loadAndKill() throws IOException {
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                for (int i = 0; i < CLIENTS_PER_MEMBER * members.size(); i++) {
                    ClusterMember member = members.get(i % members.size());
                    String prefix = "/load/" + i + "/";
                    clients.execute(() -> write(member, prefix));
                }
                Await.until("clients write", () -> acknowledged.size() > 100);
                ClusterMember leader = leader();
                leader.transferLeadershipTo(members.get((members.indexOf(leader) + 1) % 3));
                Await.pause(LOAD_MS);
                long killedNs = System.nanoTime();
                members.forEach(ClusterMember::kill);
                return killedNs;
            } finally {
                loading = false;
            }
        }
    }

    private void write(ClusterMember member, String prefix) {
        // A put may be dropped while the leader changes, so it gets a short deadline.
        try (Rpc rpc = new Rpc(member.client(), Await.PATIENCE)) {
            for (int i = 0; loading; i++) {
                put(rpc, prefix + i).ifPresent(acknowledged::add);
                Await.pause(PUT_PAUSE_MS);
            }
        }
    }

    private static Optional<Write> put(Rpc rpc, String key) {
        ByteString bytes = ByteString.copyFromUtf8(key);
        try {
            long revision = rpc.unary("etcdserverpb.KV/Put",
                    PutRequest.newBuilder().setKey(bytes).setValue(bytes).build(),
                    PutResponse.getDefaultInstance()).getHeader().getRevision();
            return Optional.of(new Write(key, revision, System.nanoTime()));
        } catch (StatusRuntimeException unknown) {
            return Optional.empty();
        }
    }

    private ClusterMember restoreMember(String point) throws IOException {
        ClusterMember member = members.getFirst();
        restore(Stream.concat(Stream.of(point.split(" ")), Stream.of("--name", member.name(),
                "--data-dir", member.directory().toString(),
                "--initial-cluster", ClusterMember.initialCluster(List.of(member)),
                "--initial-advertise-peer-urls", member.peer().toString()))
                .toArray(String[]::new));
        member.start();
        member.awaitLeader();
        return member;
    }

    private String restore(String... flags) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                RunningServer.image().resolve("bin/kvd").toString(), "backup", "restore", url));
        command.addAll(List.of(flags));
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(environment);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes());
        assertEquals(0, process.onExit().join().exitValue(), output);
        return output;
    }

    /// The restored cluster has every write up to its revision, and no older one is beyond it.
    private void assertWrites(ClusterMember member, long promisedNs) {
        RangeResponse all = member.rpc().unary("etcdserverpb.KV/Range", RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("/load/"))
                .setRangeEnd(ByteString.copyFromUtf8("/load0")).build(),
                RangeResponse.getDefaultInstance());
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

    private void assertSameHashInEtcd(ClusterMember member, Path file) throws IOException {
        RealEtcd.restore(file, temp.resolve("etcd"));
        try (RealEtcd etcd = RealEtcd.start(temp.resolve("etcd"));
                Rpc rpc = new Rpc(etcd.clientUrl())) {
            HashKVResponse hash = rpc.unary("etcdserverpb.Maintenance/HashKV",
                    HashKVRequest.getDefaultInstance(), HashKVResponse.getDefaultInstance());
            long revision = hash.getHeader().getRevision();
            assertEquals(revision, member.status().getHeader().getRevision());
            assertEquals(hash.getHash(), member.hashKv(revision));
        }
    }
}
