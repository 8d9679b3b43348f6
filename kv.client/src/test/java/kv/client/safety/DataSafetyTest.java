package kv.client.safety;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kv.api.report.BackupReport;
import kv.api.report.EtcdAgreement;
import kv.api.report.IntegrityReport;
import kv.api.report.KeyDifference;
import kv.api.report.KeyDifference.Side;
import kv.api.report.ReportJson;
import kv.client.cluster.Verdict;
import kv.client.local.MemberAnswer;
import kv.client.local.MemberAnswers;
import org.junit.jupiter.api.Test;

class DataSafetyTest {

    private static final BackupStatus FOLLOWER = backup(false, 0, 0, "");

    private static BackupStatus backup(boolean writing, long ageSeconds, long revision,
            String error) {
        return new BackupStatus(writing, Optional.of(Duration.ofMillis(ageSeconds * 1000 + 400)),
                Duration.ofSeconds(5), revision, error, false);
    }

    private static <T> MemberAnswers<T> answers(List<T> values) {
        return new MemberAnswers<>(values.stream()
                .map(value -> new MemberAnswer<>(1, "m1", Optional.of(value), Optional.empty()))
                .toList());
    }

    private static List<String> verdictTexts(BackupStatus... backups) {
        return DataSafety.of(answers(List.of(backups)), answers(List.of())).verdicts().stream()
                .map(verdict -> verdict.level() + " " + verdict.sentence()).toList();
    }

    @Test
    void saysWhenTheBackupWasReadBack() {
        assertEquals("Backup: it can be restored up to revision 7, 0s ago. Its newest snapshot is"
                + " from 1970-01-01T00:00:01Z, and was read back with the log at"
                + " 1970-01-01T00:00:02Z.", BackupStatus.of("m1", ReportJson.read("""
                        {writing: true, ageMs: 0, maxLagMs: 5000, revision: 7, error: "",
                         snapshotTimeMs: 1500, checkedTimeMs: 2500}""", BackupReport.class))
                .verdict().sentence());
    }

    @Test
    void theWriterSpeaksForTheBackup() {
        assertEquals(List.of(), verdictTexts());
        assertEquals(List.of("HEALTHY Backup: it can be restored up to revision 7, 3s ago."),
                verdictTexts(FOLLOWER, backup(true, 3, 7, ""), FOLLOWER));
        assertEquals(List.of("HEALTHY Backup: its first snapshot is not stored yet."),
                verdictTexts(backup(true, 100, 0, "")));
        assertEquals(List.of("CONCERN Nothing is backed up: no member writes the continuous"
                + " backup."), verdictTexts(FOLLOWER));
    }

    @Test
    void aMemberThatWasNotAskedMayBeTheWriter() {
        var backups = new MemberAnswers<BackupStatus>(List.of(
                new MemberAnswer<>(1, "m1", Optional.of(FOLLOWER), Optional.empty()),
                new MemberAnswer<>(2, "m2", Optional.empty(), Optional.of("no login"))));
        assertEquals(List.of(), DataSafety.of(backups, answers(List.of())).verdicts());
    }

    private static BackupStatus reported(String more) {
        return BackupStatus.of("m1", ReportJson.read("{writing: true, ageMs: 0, maxLagMs: 5000,"
                + " revision: 7, error: ''" + more + "}", BackupReport.class));
    }

    @Test
    void aFailingCleanUpIsReportedOnlyIfTheBackupIsCurrent() {
        String denied = ", cleanUpError: 'denied'";
        assertEquals(List.of("CONCERN The backup is current, and only its clean-up fails: it can be"
                + " restored up to revision 7, 0s ago."), verdictTexts(reported(denied)));
        for (String worse : List.of(", ageMs: 60000", ", error: 'full'", ", revision: 0")) {
            assertEquals(verdictTexts(reported(worse)), verdictTexts(reported(worse + denied)));
        }
    }

    @Test
    void anUnknownAgeAndALeaderWithDifferentDataAreConcerns() {
        assertEquals(List.of("CONCERN The age of the backup is unknown: the leader has not reached"
                + " the target since its election."), verdictTexts(reported(", ageUnknown: true")));
        assertEquals(List.of("CONCERN The backup gets no snapshots, because the leader's data"
                + " differs: it can be restored up to revision 7, 0s ago."),
                verdictTexts(reported(", differs: true")));
        assertEquals(Verdict.Level.HEALTHY, reported("").verdict().level(), "an older member");
    }

    @Test
    void aLateOrFailingBackupIsAConcern() {
        assertEquals(List.of("CONCERN The backup is behind: it can be restored up to revision 7,"
                + " 1m40s ago."), verdictTexts(backup(true, 100, 7, "")));
        assertEquals(List.of("CONCERN The backup is behind: its first snapshot is not stored yet."),
                verdictTexts(backup(true, 600, 0, "")), "a target that hangs reports no error");
        BackupStatus failing = backup(true, 1, 0, "disk full");
        assertEquals(List.of("CONCERN The backup fails: its first snapshot is not stored yet."),
                verdictTexts(failing));
        assertEquals("Check the target: disk full", failing.verdict().advice());
    }

    @Test
    void aMemberTellsTheVerdictOnItsData() {
        assertEquals(List.of("A majority contradicts the data of m1, so it serves no data.",
                "An operator trusts the data of m1, whatever the others have."),
                Stream.of("contradicted", "trusted").map(field -> ReportJson.read(
                        "{revision: 0, different: [], majority: true, logDamaged: false, " + field
                                + ": true}", IntegrityReport.class))
                        .flatMap(json -> DataSafety.findings("m1", json).stream())
                        .map(Verdict::sentence).toList());
    }

    @Test
    void aMemberTellsThatItsDiskLacksRoom() {
        assertEquals(List.of("The disk of m1 lacks 48 MiB for freeing deleted data, so it may fill"
                        + " up."),
                Stream.of(0, 50_000_000).map(bytes -> ReportJson.read(
                        "{revision: 0, different: [], majority: true, logDamaged: false,"
                                + " missingBytes: " + bytes + "}", IntegrityReport.class))
                        .flatMap(json -> DataSafety.findings("m1", json).stream())
                        .map(Verdict::sentence).toList());
    }

    private static IntegrityReport differing(boolean contradicted, Side local, Side... others) {
        return new IntegrityReport(0, List.of(), true, contradicted, false, false, 0, 0, 0,
                Stream.of(others).map(remote -> new KeyDifference(32, local, remote)).toList(),
                null);
    }

    private static DataSafety besideEtcd(boolean contradicted, boolean disputed) {
        return DataSafety.of(answers(List.of()), answers(List.of(new IntegrityReport(0, List.of(),
                true, contradicted, false, false, 0, 0, 0, List.of(),
                new EtcdAgreement(1000, 7, 2000, disputed, "")))));
    }

    @Test
    void agreementWithEtcdIsNoConcernButADifferenceIs() {
        assertEquals(List.of(), besideEtcd(false, false).concerns());
        assertEquals("m1 has followed etcd since 1970-01-01T00:00:01Z. Its hash equalled etcd's up"
                + " to revision 7, at 1970-01-01T00:00:02Z.",
                besideEtcd(false, false).agreements().getFirst().sentence());
        assertEquals(List.of(), besideEtcd(true, false).agreements());
        assertEquals(1, besideEtcd(true, false).concerns().size());
        assertEquals(1, besideEtcd(false, true).concerns().size());
    }

    private static BackupStatus followerBackup(boolean unconfirmed, long gapEndMs) {
        return BackupStatus.of("r1", new BackupReport(true, 6000, false, false, 5000, 7, 0, 0, "",
                "", new BackupReport.Follower(unconfirmed, gapEndMs)));
    }

    @Test
    void theAdviceNamesTheFollowerWhoseTargetFails() {
        for (boolean ageUnknown : List.of(true, false)) {
            var report = new BackupReport(true, 0, ageUnknown, false, 5000, 7, 0, 0, "no key", "",
                    new BackupReport.Follower(false, 0));
            assertEquals("Check the target at r2, or stop r2 so that another member with"
                    + " --backup-url takes over. The error: no key",
                    BackupStatus.of("r2", report).verdict().advice());
        }
    }

    @Test
    void aFollowerReportsThatItIsCutOffAndItsGap() {
        assertEquals(List.of("CONCERN The backup is behind: it can be restored up to revision 7, 6s"
                + " ago."), verdictTexts(followerBackup(true, 0)));
        assertEquals(List.of("HEALTHY Backup: it can be restored up to revision 7, 6s ago. It has a"
                + " gap before 1970-01-01T00:00:01Z, see kvd backup list."),
                verdictTexts(followerBackup(true, 0), followerBackup(false, 1000)));
    }

    @Test
    void differentKeysAreOneFindingThatPrecedesTheAdviceToReplace() {
        Side m1 = new Side("m1", 15, 14);
        Side m2 = new Side("m2", 15, 14);
        Side m3 = new Side("m3", 5, 1);
        List<Verdict> concerns = DataSafety.of(answers(List.of()), answers(List.of(
                differing(true, m1, m3), differing(false, m2, m3), differing(false, m3, m1))))
                .concerns();

        assertEquals(2, concerns.size());
        assertEquals("The members have different data: m3 differs from m1, m2. After log entry 32,"
                + " m1 had 14 keys at revision 15, and m3 had 1 key at revision 5.",
                concerns.getFirst().sentence());
        assertEquals(0,
                concerns.getFirst().advice().indexOf("Copy the data directories of all members"));
    }

    @Test
    void threeDifferentMembersWithEqualNumbersAreAllNamed() {
        Side m1 = new Side("m1", 5, 4);
        Side m2 = new Side("m2", 5, 4);
        Side m3 = new Side("m3", 5, 4);

        assertEquals("The members have different data: m1 differs from m2, m3; m2 differs from m3."
                + " After log entry 32, m1 and m2 both had 4 keys at revision 5, but with different"
                + " contents.", KeyDifferenceVerdict.of(List.of(differing(false, m1, m2, m3),
                        differing(false, m3, m1, m2))).orElseThrow().sentence());
    }

    @Test
    void damageNamesTheMember() {
        List<IntegrityReport> reports = Stream.of(
                        "{revision: 9, different: [], majority: true, logDamaged: false}",
                        "{revision: 9, different: [m3], majority: true, logDamaged: true}",
                        "{revision: 9, different: [m2, m3], majority: false, logDamaged: false}")
                .map(text -> ReportJson.read(text, IntegrityReport.class)).toList();
        assertEquals(List.of("The data of m3 differs from that of the others at revision 9.",
                "The log of m1 is damaged, so it may not start again.",
                "The data of m2, m3 differs at revision 9."),
                DataSafety.of(answers(List.of()), answers(reports)).concerns().stream()
                        .map(Verdict::sentence).toList());
    }
}
