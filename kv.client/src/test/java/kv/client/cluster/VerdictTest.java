package kv.client.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.report.IntegrityReport;
import kv.client.cluster.Verdict.Level;
import org.junit.jupiter.api.Test;

class VerdictTest {

    private static final ClusterView.Read GOOD_READ = new ClusterView.Read(Optional.empty(), 500);

    private static MemberView member(long id, String version, long dbBytes) {
        StatusResponse status = StatusResponse.newBuilder()
                .setVersion(version).setDbSize(dbBytes).setDbSizeQuota(1_000).build();
        return new MemberView(id, "m" + id, false, List.of("http://127.0.0.1:1"),
                Optional.of(status), Optional.empty());
    }

    private static MemberView silent(long id) {
        return new MemberView(id, "m" + id, false, List.of("http://127.0.0.1:1"),
                Optional.empty(), Optional.of("connection refused"));
    }

    private static ClusterView view(List<MemberView> members, String... alarms) {
        return view(1, GOOD_READ, members, alarms);
    }

    private static ClusterView view(
            long leader, ClusterView.Read read, List<MemberView> members, String... alarms) {
        List<ClusterView.Alarm> raised = List.of(alarms).stream()
                .map(kind -> new ClusterView.Alarm(1, kind)).toList();
        return new ClusterView(Optional.empty(), 7, leader, 1, 2, 3, members, raised, read);
    }

    private static void assertVerdict(Level level, String part, ClusterView view) {
        Verdict verdict = Verdict.of(view);
        assertEquals(level, verdict.level());
        assertTrue(verdict.sentence().contains(part), verdict.sentence());
        assertEquals(level == Level.HEALTHY, verdict.advice().isEmpty());
    }

    @Test
    void reportsAHealthySingleMember() {
        assertVerdict(Level.HEALTHY, "One member (m1)", view(List.of(member(1, "3.7.1", 1))));
    }

    @Test
    void reportsWhyTheServerDoesNotRespond() {
        assertVerdict(Level.DOWN, "connection refused", ClusterView.silent("connection refused"));
    }

    @Test
    void reportsAMissingLeader() {
        assertVerdict(Level.DEGRADED, "no leader",
                view(0, GOOD_READ, List.of(member(1, "3.7.1", 1))));
        ClusterView halved =
                view(0, GOOD_READ, List.of(member(1, "3.7.1", 1), silent(2), silent(3)));
        assertVerdict(Level.DEGRADED, "Not reachable: m2, m3.", halved);
        assertEquals("Start at least 1 of them. Until then, kvsh get, ls and export can read from a"
                + " survivor with --consistency s. " + Verdict.LOST, Verdict.of(halved).advice());
    }

    @Test
    void aMemberThatHasNotStartedIsNotLost() {
        var added = new MemberView(0xd, "", true, List.of(), Optional.empty(), Optional.of("new"));
        ClusterView view = view(List.of(member(1, "3.7.1", 1), member(2, "3.7.1", 1), added));
        assertEquals(List.of("The new member d has not started yet. Reads and writes still work; if"
                        + " one more voting member fails, they stop."),
                Verdict.faults(view).stream().map(Verdict::sentence).toList());
        assertTrue(Verdict.of(view).advice().startsWith("Start it and then promote it"));
    }

    @Test
    void doesNotAdviseStartingAMemberThatHangs() {
        for (String reason : List.of("context deadline exceeded", "tls: handshake timed out")) {
            var hung = new MemberView(3, "m3", false, List.of("http://127.0.0.1:1"),
                    Optional.empty(), Optional.of(reason));
            assertTrue(Verdict.of(view(List.of(member(1, "3.7.1", 1), member(2, "3.7.1", 1), hung)))
                    .advice().startsWith("It hangs"));
        }
    }

    @Test
    void doesNotAdviseReplacingAMemberThatWasNotAsked() {
        var plain = new MemberView(3, "m3", false, List.of("http://127.0.0.1:1"), Optional.empty(),
                Optional.of("http://127.0.0.1:1 has no TLS, so the login is not sent there"));
        String advice = "Not asked, because the login would go without TLS: m3. Advertise an https"
                + " URL there.";
        assertEquals(advice, Verdict.of(view(List.of(member(1, "3.7.1", 1), plain))).advice());
        assertEquals(advice + " For m2: Start it again, or replace it if it is lost.",
                Verdict.of(view(List.of(member(1, "3.7.1", 1), silent(2), plain))).advice());
    }

    @Test
    void doesNotCallAMemberUnreachableThatHasLostTheLogin() {
        var restarted = new MemberView(3, "m3", false, List.of("http://127.0.0.1:1"),
                Optional.empty(), Optional.of("etcdserver: invalid auth token"));
        ClusterView view = view(List.of(member(1, "3.7.1", 1), member(2, "3.7.1", 1), restarted));
        assertVerdict(Level.CONCERN, "Your login is not known at m3", view);
        assertEquals("unknown", view.role(restarted));
    }

    @Test
    void reportsThatAFullClusterIsReadOnly() {
        assertVerdict(Level.DEGRADED, "writes fail, reads work",
                view(List.of(member(1, "3.7.1", 1)), "NOSPACE"));
    }

    @Test
    void reportsThatTheMemoryForDataIsFull() {
        StatusResponse status = StatusResponse.newBuilder().setVersion("3.7.1")
                .addErrors("etcdserver: mvcc: database space exceeded: it needs 70 MiB").build();
        assertVerdict(Level.DEGRADED, "Writes fail, reads work: it needs 70 MiB.",
                view(List.of(new MemberView(1, "m1", false, List.of("http://127.0.0.1:1"),
                        Optional.of(status), Optional.empty()))));
    }

    @Test
    void namesAMemberThatWithholdsItsData() {
        StatusResponse status = StatusResponse.newBuilder().setVersion("3.7.1")
                .addErrors(IntegrityReport.DATA_WITHHELD).build();
        assertVerdict(Level.DEGRADED, "Reads and writes fail at m1, whose data a majority",
                view(List.of(new MemberView(1, "m1", false, List.of("http://127.0.0.1:1"),
                        Optional.of(status), Optional.empty()))));
    }

    @Test
    void reportsCorruptionBeforeSpace() {
        assertVerdict(Level.DEGRADED, "CORRUPT",
                view(List.of(member(1, "3.7.1", 1)), "NOSPACE", "CORRUPT"));
    }

    @Test
    void tellsHowManyMoreMembersMayFail() {
        assertVerdict(Level.CONCERN, "Not reachable: m3. Reads and writes still work; if one more",
                view(List.of(member(1, "3.7.1", 1), member(2, "3.7.1", 1), silent(3))));
        assertVerdict(Level.CONCERN, "still work.", view(List.of(member(1, "3.7.1", 1),
                member(2, "3.7.1", 1), member(3, "3.7.1", 1), member(4, "3.7.1", 1), silent(5))));
    }

    @Test
    void reportsAFailedReadButNotADeniedOne() {
        var timedOut = new ClusterView.Read(Optional.of("etcdserver: request timed out"), 0);
        assertVerdict(Level.DEGRADED, "request timed out",
                view(1, timedOut, List.of(member(1, "3.7.1", 1))));
        var denied = new ClusterView.Read(Optional.of("etcdserver: permission denied"), 0);
        assertVerdict(Level.HEALTHY, "no alarms",
                view(1, denied, List.of(member(1, "3.7.1", 1))));
    }

    @Test
    void warnsAboutSpaceAndVersions() {
        assertVerdict(Level.CONCERN, "90 % of its space quota",
                view(List.of(member(1, "3.7.1", 900))));
        assertVerdict(Level.CONCERN, "3.4.23, 3.7.1",
                view(List.of(member(1, "3.7.1", 1), member(2, "3.4.23", 1))));
    }

    @Test
    void doesNotBlameTlsForALearnerThatIsStarting() {
        var learner = new MemberView(2, "r1", true, List.of("https://r1"), Optional.empty(),
                Optional.of("handshake failed: the server closed the connection. If the port has no"
                        + " TLS, use http://; if the server is starting, its log says what it waits"
                        + " for"));

        String advice = Verdict.of(view(List.of(member(1, "3.7.1", 1), learner))).advice();

        assertTrue(advice.startsWith("r1 is probably starting"), advice);
    }

    @Test
    void saysThatKvdHoldsANewerEtcdBack() {
        MemberView voter = member(2, "3.7.1", 1);
        MemberView replica = voter.with(Optional.of(
                new LearnerState("replica", "", "", OptionalLong.empty(), Optional.empty())));
        for (MemberView kvd : List.of(voter, replica)) {
            String advice = Verdict.of(view(List.of(member(1, "3.10.0-rc.1", 1), kvd))).advice();
            assertTrue(advice.startsWith("kvd supports etcd up to 3.7"), advice);
        }
        assertVerdict(Level.HEALTHY, "2 members", view(List.of(member(1, "3.5.33", 1), replica)));
        assertEquals("Finish the upgrade.", Verdict.of(
                view(List.of(member(1, "3.8.0", 1), member(2, "3.9.1", 1)))).advice());
    }

    @Test
    void patchReleasesAreNoUnfinishedUpgrade() {
        assertVerdict(Level.HEALTHY, "3 members", view(List.of(
                member(1, "3.7.5", 1), member(2, "3.7.1", 1), member(3, "3.7.12", 1))));
    }

    @Test
    void doesNotSayThatWritesWorkWhileTheyFail() {
        var lost = new MemberView(2, "b", false, List.of(), Optional.empty(), Optional.of("down"));
        for (long leader : List.of(0L, 1L)) {
            var view = new ClusterView(Optional.empty(), 1, leader, 1, 1, 1, List.of(lost),
                    List.of(), new ClusterView.Read(Optional.of("timed out"), 0));
            assertFalse(Verdict.faults(view).toString().contains("still work"));
        }
    }

    @Test
    void aRefusedHandshakeIsNoReasonToRestartAMember() {
        var refusing = new MemberView(3, "m3", false, List.of("https://127.0.0.1:1"),
                Optional.empty(), Optional.of("tls: expired"));
        assertEquals("At m3: tls: expired.",
                Verdict.of(view(List.of(member(1, "3.7.1", 1), refusing))).advice());
    }

    @Test
    void aConnectionThatTheSystemDeniesIsNoResponseOfTheMember() {
        var denied = new MemberView(3, "m3", false, List.of("http://127.0.0.1:1"),
                Optional.empty(), Optional.of("connection error: permission denied"));
        assertVerdict(Level.CONCERN, "Not reachable: m3",
                view(List.of(member(1, "3.7.1", 1), member(2, "3.7.1", 1), denied)));
    }

    @Test
    void namesTheOnlyFullVoterAndItsFlag() {
        MemberView full = member(1, "3.7.1", 1_000);
        assertVerdict(Level.DEGRADED, "quota of m1",
                view(List.of(full, member(2, "3.7.1", 100)), "NOSPACE"));
        var larger = new MemberView(2, "m2", false, List.of(),
                full.status().map(status -> status.toBuilder().setDbSizeQuota(9_000).build()),
                Optional.empty());
        Verdict one = Verdict.of(view(List.of(full, larger), "NOSPACE"));
        assertTrue(one.advice().contains("m1 with a higher --quota-backend-bytes"), one.advice());
        assertEquals(List.of("alarm disarm"), one.commands());

        for (MemberView other : List.of(member(2, "3.7.1", 900), silent(2))) {
            assertEquals(Verdict.noSpace(), Verdict.of(view(List.of(full, other), "NOSPACE")));
        }
    }

    @Test
    void aReplicaBesideAnOlderEtcdIsNoUnfinishedUpgrade() {
        var state = new LearnerState("replica", "", "", OptionalLong.empty(), Optional.empty());
        var replica = new MemberView(2, "m2", true, List.of(), member(2, "3.7.1", 1).status(),
                Optional.empty(), Optional.of(state));
        assertEquals(List.of(), Verdict.faults(view(List.of(member(1, "3.5.33", 1), replica))));
    }

    @Test
    void doesNotAdviseRemovingHistoryForALearner() {
        var learner = new MemberView(2, "m2", true, List.of(),
                member(2, "3.7.1", 1_500).status(), Optional.empty());
        ClusterView view = view(List.of(member(1, "3.7.1", 1), learner));
        assertVerdict(Level.CONCERN, "m2 has used 150 %", view);
        assertEquals(List.of(), Verdict.of(view).commands());
    }
}
