package kv.client.advice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.report.PeerUrlReport;
import kv.api.report.ShortagesReport;
import kv.client.advice.Advice.Level;
import kv.client.cluster.ClusterView;
import kv.client.cluster.LearnerState;
import kv.client.cluster.MemberView;
import kv.client.cluster.Topic;
import kv.client.cluster.Verdict;
import kv.client.metrics.Scrape;
import kv.client.safety.BackupStatus;
import kv.client.safety.DataSafety;
import org.junit.jupiter.api.Test;

class AdvisorTest {

    private static final Instant NOW = Instant.ofEpochSecond(1_000_000);
    private static final String LOCAL = "http://127.0.0.1:2379";
    private static final String REMOTE = "https://db.example:2379";
    private static final StatusResponse STATUS = StatusResponse.newBuilder()
            .setVersion("3.7.1").setRaftIndex(1_000).build();

    private static MemberView member(long id, boolean learner, String url, StatusResponse status) {
        return new MemberView(
                id, "m" + id, learner, List.of(url), Optional.of(status), Optional.empty());
    }

    private static MemberView voter(long id, String url) {
        return member(id, false, url, STATUS);
    }

    private static Evidence evidence(
            List<MemberView> members, Optional<Boolean> checksRights, String... metrics) {
        Map<Long, Scrape> scrapes = new HashMap<>();
        for (int i = 0; i < metrics.length; i++) {
            scrapes.put(i + 1L, Scrape.of(metrics[i]));
        }
        return new Evidence(new ClusterView(Optional.empty(), 7, 1, 1, 2, 3, members, List.of(),
                new ClusterView.Read(Optional.empty(), 500)), scrapes, checksRights, NOW,
                MemberFindings.UNKNOWN, Optional.empty());
    }

    /// Evidence about one member on a loopback address.
    private static Evidence local(String... metrics) {
        return evidence(List.of(voter(1, LOCAL)), Optional.of(false), metrics);
    }

    private static void assertAdvice(Level level, String part, Evidence evidence) {
        List<Advice> found = Advisor.advise(evidence);
        assertEquals(1, found.size(), found.toString());
        assertEquals(level, found.getFirst().level());
        assertTrue(found.getFirst().sentence().contains(part), found.toString());
        assertFalse(found.getFirst().remedy().isEmpty());
    }

    @Test
    void warnsThatALearnerWithoutMemoryStops() {
        Evidence evidence = evidence(List.of(voter(1, LOCAL), member(2, true, LOCAL, STATUS)),
                Optional.empty(), "", "kvd_data_limit_bytes 100\nkvd_data_needed_bytes 80");
        Advice advice = StorageRules.dataMemory(evidence).findFirst().orElseThrow();
        assertTrue(advice.sentence().contains("This learner stops"), advice.sentence());
        assertEquals(List.of(), advice.commands());
    }

    @Test
    void findsNothingInAGoodCluster() {
        assertEquals(List.of(), Advisor.advise(local()));
        assertEquals(List.of(), Advisor.advise(evidence(
                List.of(voter(1, REMOTE), voter(2, REMOTE), voter(3, REMOTE)), Optional.of(true),
                "process_open_fds 50\nprocess_max_fds 1024\nprocess_start_time_seconds 999000\n")));
    }

    private static String capacity(String resource, int used, int limit) {
        String labels = "{resource=\"" + resource + "\"} ";
        return "kvd_client_capacity_used" + labels + used
                + "\nkvd_client_capacity_limit" + labels + limit + "\n";
    }

    private static Evidence ofThreeMembers(String... metrics) {
        return evidence(List.of(voter(1, LOCAL), voter(2, LOCAL), voter(3, LOCAL)),
                Optional.empty(), metrics);
    }

    @Test
    void warnsIfAMemberHasNoRoomForTheClientsOfAnother() {
        for (String resource : List.of("connections", "streams", "watchers")) {
            Evidence crowded = ofThreeMembers(capacity(resource, 60, 100),
                    capacity(resource, 31, 100), capacity(resource, 0, 100));
            assertAdvice(Level.WARNING, "91 % of its room for " + resource, crowded);
            assertEquals(1, ClusterHealth.of(crowded).warnings().size());
        }
        assertAdvice(Level.WARNING, "If m1 stops and its clients move to m2, m2 needs 150 %",
                ofThreeMembers(capacity("watchers", 30, 100), capacity("watchers", 0, 20),
                        capacity("watchers", 0, 25)));
    }

    @Test
    void warnsOfRefusalsAtASingleMemberAndNamesTheHolderToRoot() {
        String metric = "kvd_client_capacity_shortage{resource=\"leases\"} ";
        assertEquals(List.of(), Advisor.advise(local(metric + 0)));
        Evidence ofUser = local(metric + 1);
        assertAdvice(Level.WARNING, "m1 has refused leases", ofUser);
        assertEquals(1, ClusterHealth.of(ofUser).warnings().size());

        var findings = new MemberFindings(DataSafety.UNKNOWN, List.of(), Map.of(), Map.of(),
                Map.of(), Map.of(1L, new ShortagesReport(Map.of("leases", "user a"))));
        assertAdvice(Level.WARNING, "The largest holder was user a.", new Evidence(ofUser.view(),
                ofUser.metrics(), ofUser.checksRights(), NOW, findings, Optional.empty()));
    }

    @Test
    void warnsOfAnOverloadWithTheKindOfRequest() {
        assertAdvice(Level.WARNING, "m1 was overloaded in the last ten minutes, and had no time for"
                + " some logins.", local("kvd_client_capacity_shortage{resource=\"logins\"} 1"));
    }

    @Test
    void namesWhyWritesWereRefused() {
        assertAdvice(Level.WARNING, "some writes. Since its start, it has refused 2 for memory, 30"
                + " for queue_deadline.", local("""
                kvd_client_capacity_shortage{resource="writes"} 1
                kvd_proposals_refused_total{reason="apply_backlog"} 0
                kvd_proposals_refused_total{reason="memory"} 2
                kvd_proposals_refused_total{reason="queue_deadline"} 30
                """));
    }

    @Test
    void doesNotWarnOfClientsThatFitOrOfMembersWithoutAKnownLimit() {
        assertEquals(List.of(), Advisor.advise(ofThreeMembers(capacity("watchers", 80, 100),
                capacity("watchers", 10, 100), capacity("streams", 110, 100))));
    }

    @Test
    void recommendsBoringSslOnceForTheMembersThatCouldUseIt() {
        String metric = "kvd_tls_boringssl_recommended ";
        assertAdvice(Level.TIP, "Java's TLS at m1, m3,", evidence(
                List.of(voter(1, LOCAL), voter(2, LOCAL), voter(3, LOCAL)), Optional.empty(),
                metric + "1\n", metric + "0\n", metric + "1\n"));
    }

    @Test
    void countsVoters() {
        assertAdvice(Level.TIP, "2 voting members", evidence(
                List.of(voter(1, LOCAL), voter(2, LOCAL)), Optional.empty()));
        assertAdvice(Level.TIP, "one voting member", evidence(
                List.of(voter(1, REMOTE)), Optional.empty()));
    }

    @Test
    void reportsFaultsOfTheClusterFirst() {
        MemberView silent = new MemberView(2, "m2", false, List.of(LOCAL), Optional.empty(),
                Optional.of("connection refused"));
        List<Advice> found = Advisor.advise(evidence(
                List.of(voter(1, LOCAL), silent), Optional.empty()));
        assertEquals(List.of(Level.WARNING, Level.TIP), found.stream().map(Advice::level).toList());
        assertTrue(found.getFirst().sentence().startsWith("Not reachable: m2"));
    }

    @Test
    void promotesOnlyLearnersThatHaveCaughtUp() {
        MemberView ready = member(0xab, true, LOCAL, STATUS.toBuilder().setRaftIndex(990).build());
        MemberView late = member(0xac, true, LOCAL, STATUS.toBuilder().setRaftIndex(500).build());
        var replica = new MemberView(0xaa, "r", true, List.of(LOCAL), Optional.of(STATUS),
                Optional.empty(),
                Optional.of(new LearnerState(
                        "replica", "", "", OptionalLong.empty(), Optional.empty())));
        List<Advice> warnings = ClusterHealth.of(evidence(
                List.of(voter(1, LOCAL), replica, ready, late), Optional.empty())).warnings();
        assertEquals(List.of("It has caught up. If it is meant to vote, promote it:",
                        "If it is meant to vote, promote it when it has caught up:"),
                warnings.stream().map(Advice::remedy).toList());
        assertEquals(List.of("member promote ab"), warnings.getFirst().commands());
    }

    @Test
    void aClusterThatNeedsAPromotionIsNotHealthyAndSaysSoOnce() {
        Evidence evidence = evidence(List.of(voter(1, LOCAL), voter(2, LOCAL),
                member(3, true, LOCAL, STATUS)), Optional.empty());
        assertEquals(Verdict.Level.CONCERN, ClusterHealth.of(evidence).verdict().level());
        assertAdvice(Level.WARNING, "The learner m3 waits for its promotion. Until then, the 2"
                + " voting members survive no failure.", evidence);
    }

    @Test
    void findsSlowPartsInTheMetrics() {
        assertAdvice(Level.WARNING, "m1 has seen 9 leader changes in 2 hours", local("""
                etcd_server_leader_changes_seen_total 9
                process_start_time_seconds 992800
                """));
        assertAdvice(Level.WARNING, "disk writes of m1 takes more than 50 ms", local("""
                etcd_disk_wal_fsync_duration_seconds_bucket{le="0.05"} 100
                etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} 200
                """));
        assertAdvice(Level.WARNING, "from m1 to b takes 200 ms", local("""
                etcd_network_peer_round_trip_time_seconds_count{To="b"} 50
                etcd_network_peer_round_trip_time_seconds_sum{To="b"} 10
                """));
        assertAdvice(Level.TIP, "2 watchers of m1", local(
                "etcd_debugging_mvcc_slow_watcher_total 2\n"));
        assertAdvice(Level.WARNING, "900 open files", local(
                "process_open_fds 900\nprocess_max_fds 1000\n"));
    }

    @Test
    void aContinuousBackupReplacesSnapshotsAndIsWatched() {
        Evidence old = local("""
                grpc_server_started_total{grpc_method="Put"} 3
                process_start_time_seconds 740800
                kvd_backup_writing 1
                """);
        assertEquals(List.of(), Advisor.advise(old));
        var failing = new BackupStatus(
                true, Optional.of(Duration.ofSeconds(9)), Duration.ofSeconds(5), 7, "full", false);
        assertAdvice(Level.WARNING, "The backup fails", new Evidence(old.view(), old.metrics(),
                old.checksRights(), NOW,
                MemberFindings.of(new DataSafety(Optional.of(failing), List.of(), List.of())),
                Optional.empty()));
    }

    @Test
    void missesBackupsOnlyAfterADay() {
        String calls = "grpc_server_started_total{grpc_method=\"Put\"} 3\n";
        assertAdvice(Level.WARNING, "Nobody has saved a snapshot in the last 3 days",
                local(calls + "process_start_time_seconds 740800\n"));
        assertEquals(List.of(),
                Advisor.advise(local(calls + "process_start_time_seconds 999000\n")));
        assertEquals(List.of(), Advisor.advise(local(calls + """
                grpc_server_started_total{grpc_method="Snapshot"} 1
                process_start_time_seconds 740800
                """)));
    }

    @Test
    void findsSpaceThatCanBeReleased() {
        assertAdvice(Level.TIP, "3 million revisions", local("""
                etcd_debugging_mvcc_compact_revision 1000000
                etcd_debugging_mvcc_current_revision 4000000
                """));
        StatusResponse loose = STATUS.toBuilder()
                .setDbSize(3L << 30).setDbSizeInUse(1L << 30).build();
        assertAdvice(Level.TIP, "2.0 GiB of unused space",
                evidence(List.of(member(1, false, LOCAL, loose)), Optional.empty()));
    }

    @Test
    void reportsCertificatesInTime() {
        String expiry = "kvd_tls_certificate_expiry_timestamp_seconds{port=\"peer\"} ";
        assertAdvice(Level.WARNING, "expires in 10 days", local(expiry + "1864000\n"));
        assertAdvice(Level.PROBLEM, "has expired", local(expiry + "999999\n"));
        assertEquals(List.of(), Advisor.advise(local(expiry + "9000000\n")));
        assertEquals(List.of(), Advisor.advise(local(expiry + "0\n")));
    }

    @Test
    void findsOpenDoors() {
        List<MemberView> open = List.of(voter(1, "http://db.example:2379"), voter(2, REMOTE),
                voter(3, "unix:///run/kvd"));
        List<Advice> found = Advisor.advise(evidence(open, Optional.of(false)));
        assertEquals(List.of(Topic.AUTHENTICATION, Topic.TLS),
                found.stream().map(Advice::topic).toList());
        assertTrue(found.getFirst().sentence().contains("who reaches m1, m2 over"));
        assertTrue(found.getLast().sentence().contains("passwords to m1 without encryption"));
    }

    private static ClusterHealth health(
            Evidence base, MemberFindings findings, Optional<Instant> callerExpiry) {
        return ClusterHealth.of(new Evidence(
                base.view(), base.metrics(), base.checksRights(), NOW, findings, callerExpiry));
    }

    @Test
    void warnsOfAHistoryThatNobodyCompacts() {
        String never = "etcd_debugging_mvcc_compact_revision 0\n";
        String many = never + "etcd_debugging_mvcc_current_revision 2000000\n";
        String few = never + "etcd_debugging_mvcc_current_revision 20000\n";
        assertAdvice(Level.WARNING, "never compacted", local(many));
        assertAdvice(Level.WARNING, "never compacted", local(never + """
                kvd_auto_compaction_mode{mode="off"} 1
                etcd_debugging_mvcc_current_revision 50
                etcd_mvcc_db_total_size_in_use_in_bytes 300
                etcd_server_quota_backend_bytes 1000
                """));
        for (String harmless : List.of("kvd_auto_compaction_mode{mode=\"space\"} 1",
                "etcd_debugging_mvcc_keys_total 19000", "etcd_debugging_mvcc_compact_revision 5")) {
            assertEquals(List.of(), Advisor.advise(local(few + harmless)), harmless);
        }
    }

    @Test
    void comingTroubleLeavesTheVerdictHealthy() {
        var urls = new PeerUrlReport(List.of("http://[::1]:1"), List.of("http://localhost:2380"));
        ClusterHealth health = health(
                local("kvd_tls_certificate_expiry_timestamp_seconds{port=\"peer\"} 1864000"),
                new MemberFindings(
                        DataSafety.UNKNOWN, List.of(), Map.of(1L, urls), Map.of(), Map.of(),
                        Map.of()),
                Optional.of(NOW.plusSeconds(7_200)));
        assertEquals(Verdict.Level.HEALTHY, health.verdict().level());
        assertEquals(List.of("A certificate of m1 expires in 10 days.",
                "Your own certificate expires in 2 hours.", "For m1, " + urls.difference() + "."),
                health.warnings().stream().map(Advice::sentence).toList());
        assertEquals(List.of("member update 1 --peer-urls 'http://[::1]:1'"),
                health.warnings().getLast().commands());
        assertEquals(Optional.empty(), health.unchecked());
    }

    @Test
    void quotasWarnAndLeaveTheVerdictHealthy() {
        String metrics = """
                kvd_prefix_quota_invalid_definitions %d
                kvd_prefix_quota_used{prefix="/a/",resource="bytes"} %d
                kvd_prefix_quota_limit{prefix="/a/",resource="bytes"} %d
                """;
        assertEquals(List.of(), Advisor.advise(local(metrics.formatted(0, 79, 100))));
        assertEquals(List.of(), Advisor.advise(local(metrics.formatted(0, 79, 0))));
        assertAdvice(Level.WARNING, "/a/ (80 %)", local(metrics.formatted(0, 80, 100)));
        ClusterHealth health = ClusterHealth.of(evidence(
                List.of(voter(1, LOCAL), voter(2, LOCAL), voter(3, LOCAL)), Optional.empty(),
                metrics.formatted(1, 200, 100), "up 1"));
        assertEquals(Verdict.Level.HEALTHY, health.verdict().level());
        assertEquals(List.of("Quotas are not enforced by m2.",
                "1 quota definition is invalid and ignored.",
                "Prefixes near or at their quota: /a/ (200 %)."),
                health.warnings().stream().map(Advice::sentence).toList());
    }

    @Test
    void comparesTheEnforcedQuotasWithTheSmallestStoreOfAVoter() {
        String metrics = """
                kvd_prefix_quota_invalid_definitions 0
                kvd_prefix_quota_enforced{prefix="/a/"} 1
                kvd_prefix_quota_enforced{prefix="/b/"} %d
                kvd_prefix_quota_limit{prefix="/a/",resource="bytes"} 800
                kvd_prefix_quota_limit{prefix="/a/",resource="keys"} 5000
                kvd_prefix_quota_limit{prefix="/b/",resource="bytes"} 1
                """;
        List<MemberView> members = List.of(
                member(1, false, LOCAL, STATUS.toBuilder().setDbSizeQuota(9_000).build()),
                member(2, false, LOCAL, STATUS.toBuilder().setDbSizeQuota(1_000).build()),
                voter(3, LOCAL),
                member(4, true, LOCAL, STATUS.toBuilder().setDbSizeQuota(10).build()));
        assertEquals(List.of(), QuotaRules.noRoomInStore(
                evidence(members, Optional.empty(), metrics.formatted(0))).toList());
        assertEquals("The prefix quotas add up to 801 bytes, which is more than 80 % of the"
                + " storage quota of 1000 bytes.",
                ClusterHealth.of(evidence(members, Optional.empty(), metrics.formatted(1)))
                        .warnings().getFirst().sentence());
    }

    @Test
    void warnsOnceOfARootPasswordWithoutAuthentication() {
        String off = "kvd_auth_unexpectedly_off 1";
        assertEquals(List.of("Authentication is off although --root-password-file is set."),
                ClusterHealth.of(local(off, off)).warnings().stream().map(Advice::sentence)
                        .toList());
        assertEquals(List.of(), ClusterHealth.of(local("kvd_auth_unexpectedly_off 0")).warnings());
    }

    @Test
    void anExpiredCertificateOrAReportedFaultIsTheVerdict() {
        assertEquals("A certificate of m1 has expired.", ClusterHealth.of(local(
                "kvd_tls_certificate_expiry_timestamp_seconds{port=\"client\"} 9"))
                .verdict().sentence());
        var fault = new Verdict(Verdict.Level.CONCERN, "No new connections.", "", List.of(),
                Topic.PEER_CONNECTIONS);
        var findings = new MemberFindings(
                DataSafety.UNKNOWN, List.of(fault), Map.of(), Map.of(), Map.of(), Map.of());
        assertEquals(fault, health(local(), findings, Optional.empty()).verdict());
    }

    @Test
    void namesWhatAMemberOfEtcdDoesNotTell() {
        ClusterHealth health =
                ClusterHealth.of(evidence(List.of(voter(1, REMOTE)), Optional.empty(), "up 1"));
        assertEquals(Verdict.Level.HEALTHY, health.verdict().level());
        assertEquals(Optional.of("Unchecked: the certificates of m1; the CAs and revocations of m1;"
                + " the peer URL of m1."), health.unchecked());
    }

    @Test
    void aMemberWithoutRoomForConnectionsOrDataIsNotHealthy() {
        String memory = "kvd_data_limit_bytes 100\nkvd_data_needed_bytes ";
        assertAdvice(Level.WARNING, "80 % of the memory", local(memory + 80));
        for (String full : List.of(memory + 99, "kvd_network_listener_full 1")) {
            assertEquals(Verdict.Level.CONCERN, ClusterHealth.of(local(full)).verdict().level());
        }
    }
}
