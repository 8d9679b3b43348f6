package kv.bench.year;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import kv.api.ErrorCode;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberRemoveRequest;
import kv.api.pb.etcdserverpb.MoveLeaderRequest;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.service.ClusterService;
import kv.api.service.MaintenanceService;
import kv.bench.contest.BackupDirectory;
import kv.bench.contest.BenchCertificates;
import kv.bench.contest.ServerCluster;
import kv.bench.contest.ServerProcess;

/// Three members with TLS and a backup, and what their operators do with them.
///
/// The *steady* members `m0` and `m1` never restart, so that their leaks add up. `m0` leads most of
/// the time. `m1` takes no snapshots, like a member that follows for a year: the end of a snapshot
/// makes RocksDB drop deleted rows, which would hide a leak. The *victim* `m2` has the other
/// storage engine, crashes, and is replaced.
///
/// @param kvd the path of the program
/// @param admin a connection to `m0` that lasts for the whole run
record YearCluster(String kvd, Path directory, ServerCluster servers, MemberClient admin,
        PrintWriter out) implements AutoCloseable {

    private static final String TLS_FOLDER = "tls";
    private static final String BACKUP_FOLDER = "backup";
    private static final String EXPIRY_METRIC =
            "kvd_tls_certificate_expiry_timestamp_seconds{port=\"%s\"}";
    private static final String[] FLAGS = {
        "--memory-limit=512m", "--bcrypt-cost=4",
        // Periodic tasks run often.
        "--compact-hash-check-time=1s", "--verify-files-interval=10s",
        // What a member keeps by design reaches its limit early.
        "--backup-retention=2s", "--audit-max-megabytes=1", "--snapshot-catchup-entries=100"};

    /// A storage engine.
    enum Engine {
        ROCKSDB, MAPDB;

        Engine other() {
            return this == ROCKSDB ? MAPDB : ROCKSDB;
        }
    }

    static YearCluster start(String kvd, Engine steadyEngine, Path directory, PrintWriter out)
            throws IOException, InterruptedException {
        BenchCertificates certificates = BenchCertificates.create(directory.resolve(TLS_FOLDER));
        var backup = new BackupDirectory(Files.createDirectory(directory.resolve(BACKUP_FOLDER)));
        var servers = ServerCluster.launch(kvd, directory, ServerCluster.MEMBERS, member -> {
            member.secure(certificates);
            member.addFlags(FLAGS);
            Engine engine = member.name().equals("m2") ? steadyEngine.other() : steadyEngine;
            member.addFlags("--backup-url", backup.url(),
                    "--backup-snapshot-interval", member.name().equals("m1") ? "8760h" : "2s",
                    "--storage-engine", engine.name().toLowerCase(Locale.ROOT));
        }).healthy();
        return new YearCluster(kvd, directory, servers,
                new MemberClient(servers.members().getFirst(), certificates.clientTls(), out), out);
    }

    BenchCertificates certificates() {
        return new BenchCertificates(directory.resolve(TLS_FOLDER));
    }

    BackupDirectory backup() {
        return new BackupDirectory(directory.resolve(BACKUP_FOLDER));
    }

    ServerProcess usualLeader() {
        return servers.members().getFirst();
    }

    ServerProcess usualFollower() {
        return servers.members().get(1);
    }

    List<ServerProcess> steadyMembers() {
        return List.of(usualLeader(), usualFollower());
    }

    ServerProcess victim() {
        return servers.members().getLast();
    }

    MemberClient connect(ServerProcess member) {
        return new MemberClient(member, certificates().clientTls(), out);
    }

    /// Replaces all certificates by ones that expire later.
    ///
    /// @param day ascends from call to call
    /// @return a time after the old certificates' expiry, and not after that of the new ones
    Instant renewCertificates(int day) throws IOException, InterruptedException {
        int validDays = BenchCertificates.VALID_DAYS + day;
        Instant expiry = Instant.now().plus(Duration.ofDays(validDays).minusHours(1));
        for (String owner : List.of("server", "peer", "client")) {
            certificates().issue(owner, validDays);
        }
        return expiry;
    }

    /// Waits until both ports of the steady members have certificates that are valid at a time.
    void awaitCertificatesValidAt(Instant time) throws InterruptedException {
        for (ServerProcess member : steadyMembers()) {
            for (String port : List.of("client", "peer")) {
                Polling.until(member.name() + " to reload the certificate of its " + port + " port",
                        () -> member.metric(EXPIRY_METRIC.formatted(port)).orElse(0),
                        expiry -> expiry >= time.getEpochSecond());
            }
        }
    }

    void makeLeader(ServerProcess member) throws InterruptedException {
        Polling.until(member.name() + " to lead", () -> {
            ServerProcess leader = servers.leader();
            if (leader != member) {
                transferLeadership(leader, member);
            }
            return leader.name();
        }, member.name()::equals);
    }

    private void transferLeadership(ServerProcess from, ServerProcess to)
            throws InterruptedException {
        try (MemberClient leader = connect(from)) {
            leader.change(MaintenanceService.class, MaintenanceService::moveLeader,
                    MoveLeaderRequest.newBuilder().setTargetID(idOf(to)).build(),
                    ErrorCode.NOT_LEADER);
        }
    }

    /// Removes the victim, and starts an empty member with a new id in its place.
    void replaceVictim() throws IOException, InterruptedException {
        long id = idOf(victim());
        victim().kill();
        victim().forget();
        admin.change(ClusterService.class, ClusterService::memberRemove,
                MemberRemoveRequest.newBuilder().setID(id).build(), ErrorCode.MEMBER_NOT_FOUND);
        admin.change(ClusterService.class, ClusterService::memberAdd,
                MemberAddRequest.newBuilder().addPeerURLs(victim().peerUrl()).build(),
                ErrorCode.PEER_URL_EXISTS);
        // The new member may ask either steady member for the member list.
        for (ServerProcess member : steadyMembers()) {
            awaitCurrent(member);
        }
        servers.revive(victim());
    }

    private long idOf(ServerProcess member) throws InterruptedException {
        return awaitCurrent(member).getMemberId();
    }

    private ResponseHeader awaitCurrent(ServerProcess member) throws InterruptedException {
        try (MemberClient client = connect(member)) {
            return client.awaitCurrent();
        }
    }

    /// Waits until the backup has all acknowledged writes, and has deleted what has expired. Before
    /// that, its size depends on the speed of the machine.
    void awaitBackup() throws InterruptedException {
        long revision = admin.awaitCurrent().getRevision();
        Polling.until("revision " + revision + " in the backup",
                () -> servers.highestMetric("kvd_backup_revision"), stored -> stored >= revision);
        Polling.until("the backup to delete all snapshots but one",
                backup()::snapshotCount, count -> count == 1);
    }

    /// The number of snapshots that the members have stored in the backup so far.
    long storedSnapshotCount() throws IOException {
        long count = 0;
        for (ServerProcess member : servers.members()) {
            try (Stream<String> log = Files.lines(member.log())) {
                count += log.filter(line -> line.contains("stored a snapshot in the backup"))
                        .count();
            }
        }
        return count;
    }

    @Override
    public void close() {
        admin.close();
        servers.close();
    }
}
