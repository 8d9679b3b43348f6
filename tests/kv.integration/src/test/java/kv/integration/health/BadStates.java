package kv.integration.health;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmResponse;
import kv.api.pb.etcdserverpb.AlarmType;
import kv.harness.Await;
import kv.harness.ExternalProgram;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import kv.harness.RpcClient;
import kv.integration.program.PeerCertificates;
import kv.integration.program.PeerNetwork;
import kv.integration.program.SmallDisk;
import kv.integration.sick.SlowDisk;

/// Each method starts a healthy cluster, puts it into a bad state, and returns the manual's remedy.
final class BadStates {

    /// Ends a bad state.
    interface Remedy {
        void apply() throws IOException;
    }

    private BadStates() {
    }

    static Remedy hangingMember(WatchedCluster watched) throws IOException {
        watched.add(3).start();
        watched.first().process().signal("STOP");
        return () -> {
            watched.first().kill();
            watched.first().start();
        };
    }

    static Remedy isolatedMember(WatchedCluster watched) throws IOException {
        var network = new PeerNetwork(new SplittableRandom(1));
        watched.add(3).onClose(network::close);
        for (ProcessMember member : watched.cluster().members()) {
            member.advertise(network.door(member.name(), member.peerListenUrl()));
        }
        watched.start();
        watched.cluster().members().forEach(one -> network.introduce(one.id(), one.name()));
        network.heal(true); // connections from before the introductions could not be cut
        network.isolate(watched.first().name());
        return () -> network.heal(true);
    }

    static Remedy lostQuorum(WatchedCluster watched) throws IOException {
        watched.add(2).start();
        watched.first().kill();
        return watched.first()::start;
    }

    static Remedy quorumLostForGood(WatchedCluster watched) throws IOException {
        watched.add(2).start();
        watched.last().kill();
        watched.cluster().remove(watched.last());
        return () -> {
            watched.updateTargets();
            watched.first().stop();
            watched.first().start("--force-new-cluster");
        };
    }

    static Remedy founderWithEmptyDisk(WatchedCluster watched) throws IOException {
        watched.add(1).start();
        String alone = watched.cluster().initialCluster();
        watched.join();
        watched.join();
        watched.first().stop();
        watched.first().deleteData();
        watched.first().launch("--initial-cluster", alone);
        watched.first().process().awaitLine("serving peer traffic");
        return () -> replaceFirst(watched);
    }

    private static void replaceFirst(WatchedCluster watched) throws IOException {
        watched.first().kill();
        watched.first().deleteData();
        watched.first().start("--join", watched.last().clientUrl(), "--join-replace");
    }

    static Remedy alarmAfterCompaction(WatchedCluster watched) throws IOException {
        watched.add(1, "--quota-backend-bytes=8000000").start();
        fill(watched.first(), 500_000);
        watched.kvsh().succeed("compact", "now");
        return () -> watched.kvsh().succeed("reclaim");
    }

    static Remedy fullMemory(WatchedCluster watched) throws IOException {
        watched.add(1, "--storage-engine=heap", "--memory-limit=256m").start();
        for (int bytes = 1_000_000; bytes >= 1_000; bytes /= 10) {
            fill(watched.first(), bytes);
        }
        return () -> watched.kvsh().succeed("compact", "now");
    }

    private static void fill(ProcessMember member, int valueBytes) {
        byte[] value = new byte[valueBytes];
        new SplittableRandom(1).nextBytes(value);
        assertThrows(StatusRuntimeException.class, () -> {
            for (int i = 0; i < 1_000; i++) {
                member.rpc().put("filler", value);
            }
        });
    }

    static Remedy corruptAlarm(WatchedCluster watched) throws IOException {
        watched.add(1).start();
        watched.first().rpc().unary("etcdserverpb.Maintenance/Alarm", AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.ACTIVATE).setAlarm(AlarmType.CORRUPT)
                .setMemberID(watched.first().id()).build(), AlarmResponse.getDefaultInstance());
        return () -> watched.kvsh().succeed("alarm", "disarm");
    }

    static Remedy differentDataAfterCompaction(WatchedCluster watched) throws IOException {
        Remedy remedy = differentData(watched);
        watched.kvsh().succeed("compact", "now");
        return remedy;
    }

    static Remedy differentData(WatchedCluster watched) throws IOException {
        watched.add(3, "--compact-hash-check-time=1s");
        Path right = snapshot(watched, "right");
        for (ProcessMember member : watched.cluster().members()) {
            member.restore(member == watched.first() ? snapshot(watched, "wrong") : right);
        }
        watched.startUnchecked();
        watched.last().awaitLeader();
        return () -> replaceFirst(watched);
    }

    /// Makes a snapshot with one value.
    static Path snapshot(WatchedCluster watched, String value) throws IOException {
        Path file = watched.file(value + ".db");
        try (ProcessMember source = ProcessMember.kvd(watched.file(value)).start()) {
            source.rpc().put("key", value);
            source.etcdctl().succeed("snapshot", "save", file);
        }
        return file;
    }

    static Remedy hangingDisk(WatchedCluster watched) throws IOException {
        var disk = new SlowDisk(watched.add(1).first());
        watched.start();
        disk.setSyncDelay(Duration.ofHours(1));
        return () -> disk.setSyncDelay(Duration.ZERO);
    }

    static Remedy fullDisk(WatchedCluster watched) throws IOException {
        var disk = new SmallDisk(Files.createDirectory(watched.file("disk")), "100m");
        watched.add(1, "--data-dir", watched.file("disk/data")).onClose(disk::close);
        ProcessMember member = watched.first().launchedBy(disk::enter);
        watched.start();
        fill(member, 1_000_000);
        member.process().awaitExit();
        return () -> {
            disk.resize("400m");
            member.start();
        };
    }

    static Remedy damagedEngine(WatchedCluster watched) throws IOException {
        watched.add(1).start();
        ProcessMember member = watched.first();
        member.stop();
        Path engine = member.directory().resolve("member/rocksdb");
        Files.writeString(engine.resolve("CURRENT"), "damaged");
        member.launch().process().awaitExit();
        return () -> {
            Files.move(engine, watched.file("rocksdb.damaged"));
            member.start();
        };
    }

    static Remedy lostLog(WatchedCluster watched) throws IOException {
        watched.add(1).start();
        ProcessMember member = watched.first();
        member.stop();
        Files.move(member.directory().resolve("member/wal"), watched.file("wal.lost"));
        member.launch().process().awaitExit();
        return () -> {
            Path rescued = watched.file("rescued.db");
            LinkedImage.BUILT.kvd().succeed("snapshot", "save", rescued, "--data-dir",
                    member.directory(), "--allow-damage");
            member.deleteData();
            member.restore(rescued).start();
        };
    }

    static Remedy expiredCertificate(WatchedCluster watched) throws IOException {
        var certificates = new PeerCertificates(watched.add(1).cluster());
        watched.useTls(watched.file("certificates/m1"));
        watched.start();
        certificates.renew(watched.first(), Duration.ofSeconds(3));
        return () -> certificates.renew(watched.first(), PeerCertificates.LONG_VALIDITY);
    }

    static Remedy fullPort(WatchedCluster watched) throws IOException {
        Path prlimit = ExternalProgram.require("prlimit", "util-linux");
        int maxFiles = 512;
        watched.add(1).first().launchedBy(kvd -> kvd.wrappedBy(prlimit, "--nofile=" + maxFiles));
        watched.start();
        List<RpcClient> leaked = new ArrayList<>();
        watched.onClose(() -> leaked.forEach(RpcClient::close));
        // More calls must wait than the console has idle connections, which a full port closes.
        int failed = 0;
        while (failed < 16 && leaked.size() < maxFiles) {
            leaked.add(new RpcClient(watched.first().clientUrl(), Await.TIMEOUT_FACTOR));
            try {
                leaked.getLast().get("judge");
            } catch (StatusRuntimeException waits) {
                failed++;
            }
        }
        return () -> leaked.forEach(RpcClient::close);
    }
}
