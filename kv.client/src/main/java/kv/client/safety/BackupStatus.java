package kv.client.safety;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import kv.api.report.BackupReport;
import kv.api.text.GoDuration;
import kv.client.cluster.Topic;
import kv.client.cluster.Verdict;
import kv.client.cluster.Verdict.Level;
import kv.client.local.MemberCalls;

/// The state of the continuous backup, as one member with `--backup-url` reports it.
///
/// @param writing whether the member writes the backup; if not, the other values have no meaning
/// @param age the age of the newest moment that can be restored; empty until a new leader has
///     reached the target
/// @param maxLag the age that the member aims to stay below
/// @param revision the newest revision that can be restored; 0 before the first snapshot
/// @param error why the target fails; empty if it works
/// @param dataDiffers whether the member stores no snapshots, because its data differs
/// @param snapshotTime the time of the newest snapshot that was read back; empty if it is not known
/// @param checkedTime when that snapshot and the log after it were last read back
/// @param cleanUpError why expired pieces cannot be deleted; empty if they can
/// @param follower present if the member writes while etcd leads
/// @param member the name of the member that reports
public record BackupStatus(boolean writing, Optional<Duration> age, Duration maxLag, long revision,
        String error, boolean dataDiffers, Optional<Instant> snapshotTime,
        Optional<Instant> checkedTime, String cleanUpError,
        Optional<BackupReport.Follower> follower, String member) {

    /// How far the backup's age may exceed `maxLag` before it is a concern. A leader change or one
    /// slow request stays below this.
    private static final Duration LAG_TOLERANCE = Duration.ofSeconds(30);
    /// How far the age may exceed `maxLag` before the first snapshot is stored. That needs a limit
    /// too: a target that hangs reports no error.
    private static final Duration FIRST_SNAPSHOT_TOLERANCE = Duration.ofMinutes(5);

    /// Creates the state of a member that has not read the backup back.
    public BackupStatus(boolean writing, Optional<Duration> age, Duration maxLag, long revision,
            String error, boolean dataDiffers) {
        this(writing, age, maxLag, revision, error, dataDiffers, Optional.empty(),
                Optional.empty(), "", Optional.empty(), "");
    }

    /// Orders the member that writes the backup to store a snapshot now.
    ///
    /// @return whether there is such a member
    public static boolean orderSnapshot(MemberCalls calls) {
        return calls.askAll("order-snapshot", MemberCalls.NO_REQUEST, BackupReport.class,
                (unused, report) -> report.writing()).values().contains(true);
    }

    static BackupStatus of(String member, BackupReport report) {
        return new BackupStatus(report.writing(),
                Optional.of(Duration.ofMillis(report.ageMs()))
                        .filter(duration -> !report.ageUnknown()),
                Duration.ofMillis(report.maxLagMs()), report.revision(), report.error(),
                report.differs(), time(report.snapshotTimeMs()), time(report.checkedTimeMs()),
                report.cleanUpError(), Optional.ofNullable(report.follower()), member);
    }

    private static Optional<Instant> time(long unixMs) {
        return Optional.of(Instant.ofEpochMilli(unixMs).truncatedTo(ChronoUnit.SECONDS))
                .filter(instant -> unixMs > 0);
    }

    /// Whether the writer follows etcd's leader, and cannot confirm that it has all writes.
    boolean isUnconfirmed() {
        return follower.filter(BackupReport.Follower::unconfirmed).isPresent();
    }

    /// Judges the state of the backup, and describes it in a sentence.
    public Verdict verdict() {
        if (!writing) {
            return concern("Nothing is backed up: no member writes the continuous backup.",
                    "A kvd leader needs --backup-url: use move-leader, or give all members the"
                            + " flag. Under an etcd leader, a member with the flag must first catch"
                            + " up.");
        }
        if (age.isEmpty()) {
            return concern("The age of the backup is unknown: " + (follower.isPresent()
                    ? writer() + " has not selected a history yet."
                    : "the leader has not reached the target since its election."), error.isEmpty()
                            ? "If this lasts, check the target, and " + writer() + "'s log."
                            : targetAdvice());
        }
        String state = state(age.get());
        if (isUnconfirmed()) {
            return concern("The backup is behind: " + state + ".", "Its writer, " + member
                    + ", is cut off from etcd's leader, or is catching up. Check that member's"
                    + " network and log.");
        }
        if (!error.isEmpty()) {
            return concern("The backup fails: " + state + ".", targetAdvice());
        }
        if (dataDiffers) {
            return concern("The backup gets no snapshots, because " + writer() + "'s data differs: "
                    + state + ".", follower.isPresent()
                            ? "Save snapshots with etcdctl until you have replaced that member."
                            : "Use move-leader, and then replace that member.");
        }
        if (age.get().compareTo(
                maxLag.plus(revision == 0 ? FIRST_SNAPSHOT_TOLERANCE : LAG_TOLERANCE)) > 0) {
            return concern("The backup is behind: " + state + ".",
                    "Check the speed of the target, and " + writer() + "'s log.");
        }
        if (revision > 0 && !cleanUpError.isEmpty()) {
            return new Verdict(Level.CONCERN,
                    "The backup is current, and only its clean-up fails: " + state + ".",
                    "Expired pieces stay at the target. Allow deletions, or see Write-once buckets"
                            + " in docs/backup.md: " + cleanUpError,
                    List.of(), Topic.BACKUP_CLEAN_UP);
        }
        return new Verdict(Level.HEALTHY, "Backup: " + state + "." + readBackSentence(), "",
                List.of(), Topic.BACKUP);
    }

    private String writer() {
        return follower.isPresent() ? member : "the leader";
    }

    /// A follower keeps its role although its target fails, and `move-leader` does not change that.
    private String targetAdvice() {
        return follower.isEmpty() ? "Check the target: " + error
                : "Check the target at " + member + ", or stop " + member + " so that another"
                        + " member with --backup-url takes over. The error: " + error;
    }

    private String state(Duration knownAge) {
        String gap = follower.flatMap(writer -> time(writer.gapEndMs()))
                .map(end -> ". It has a gap before " + end + ", see kvd backup list").orElse("");
        if (revision == 0) {
            return (dataDiffers && follower.isPresent() ? "it has no recent snapshot to rely on"
                    : "its first snapshot is not stored yet") + gap;
        }
        return "it can be restored up to revision " + revision + ", "
                + GoDuration.format(Duration.ofSeconds(knownAge.toSeconds())) + " ago" + gap;
    }

    private String readBackSentence() {
        return snapshotTime.filter(instant -> revision > 0)
                .map(time -> " Its newest snapshot is from " + time
                        + checkedTime.map(last -> ", and was read back with the log at " + last)
                                .orElse(", and the log after it is being read back") + ".")
                .orElse("");
    }

    private static Verdict concern(String sentence, String advice) {
        return new Verdict(Level.CONCERN, sentence, advice, List.of(), Topic.BACKUP);
    }
}
