package kv.client.safety;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import kv.api.KvException;
import kv.api.report.BackupReport;
import kv.api.report.IntegrityReport;
import kv.api.text.SizeText;
import kv.client.cluster.ClusterView;
import kv.client.cluster.MemberView;
import kv.client.cluster.Topic;
import kv.client.cluster.Verdict;
import kv.client.cluster.Verdict.Level;
import kv.client.local.MemberAnswer;
import kv.client.local.MemberAnswers;
import kv.client.local.MemberCalls;
import kv.client.local.MissingAnswer;

/// The state of the backup, and any damage to data, as the members report them. Immutable.
///
/// @param backup the report of the member that writes the backup, or else of any that could; empty
///     if no member has `--backup-url`, or if the writer may be a member that has not answered
/// @param damage one verdict for each finding
/// @param agreements one verdict for each member that compares itself with etcd and does not differ
public record DataSafety(
        Optional<BackupStatus> backup, List<Verdict> damage, List<Verdict> agreements) {

    /// The result if no member reports on the backup or on damage.
    public static final DataSafety UNKNOWN = new DataSafety(Optional.empty(), List.of(), List.of());

    /// Asks only the members that have just returned their status, so that a hung member costs no
    /// further time. Asks none if no leader responds, because the missing leader is then the
    /// problem to report.
    public static DataSafety read(MemberCalls calls, ClusterView view) {
        LongPredicate responding = id -> view.member(id).flatMap(MemberView::status).isPresent();
        if (!responding.test(view.leaderId())) {
            return UNKNOWN;
        }
        try {
            return of(calls.askSome(responding, "backup", BackupReport.class, BackupStatus::of),
                    calls.askSome(responding, "integrity", IntegrityReport.class,
                            (unused, report) -> report));
        } catch (KvException e) {
            return UNKNOWN;
        }
    }

    static DataSafety of(MemberAnswers<BackupStatus> backups,
            MemberAnswers<IntegrityReport> reports) {
        List<Verdict> damage = new ArrayList<>();
        // First, because other findings advise a replacement, and the copies must precede that.
        KeyDifferenceVerdict.of(reports.values()).ifPresent(damage::add);
        List<Verdict> agreements = new ArrayList<>();
        for (MemberAnswer<IntegrityReport> answer : reports.all()) {
            answer.value().stream().flatMap(report -> findings(answer.member(), report).stream())
                    .forEach(one -> (one.level() == Level.HEALTHY ? agreements : damage).add(one));
        }
        // A member whose answer is missing may be the writer.
        boolean complete =
                backups.missingAnswers().stream().allMatch(MissingAnswer::isUnsupported);
        // A writer that is cut off from etcd's leader may not know that another has taken over.
        return new DataSafety(backups.values().stream().filter(one -> complete || one.writing())
                .max(Comparator.comparing(BackupStatus::writing)
                        .thenComparing(one -> !one.isUnconfirmed())),
                List.copyOf(damage), List.copyOf(agreements));
    }

    static List<Verdict> findings(String member, IntegrityReport report) {
        List<Verdict> found = new ArrayList<>();
        if (report.etcdAgreement() != null) {
            found.add(
                    EtcdAgreementVerdict.of(member, report.etcdAgreement(), report.contradicted()));
        } else if (report.contradicted()) {
            found.add(new Verdict(Level.CONCERN, "A majority contradicts the data of " + member
                    + ", so it serves no data.", "Replace it. If its data is the right one, see"
                    + " Members differ in docs/recovery.md.", List.of(), Topic.DIFFERENT_DATA));
        }
        if (report.trusted()) {
            found.add(new Verdict(Level.CONCERN, "An operator trusts the data of " + member
                    + ", whatever the others have.", "Make it the leader, and replace the members"
                    + " that differ from it. This ends when a majority agrees after a compaction.",
                    List.of(), Topic.DIFFERENT_DATA));
        }
        dataMismatch(report).ifPresent(found::add);
        if (report.logDamaged()) {
            found.add(new Verdict(Level.CONCERN, "The log of " + member + " is damaged, so it may"
                    + " not start again.", "Replace it, or save a snapshot if it is the only"
                    + " member.", List.of(), Topic.REPLACEMENT));
        }
        diskShortage(member, report).ifPresent(found::add);
        return found;
    }

    private static Optional<Verdict> diskShortage(String member, IntegrityReport report) {
        return Optional.of(report.missingBytes())
                .filter(missing -> missing > 0).map(missing -> new Verdict(Level.CONCERN,
                        "The disk of " + member + " lacks " + SizeText.brief(missing)
                                + " for freeing deleted data, so it may fill up.",
                        "Enlarge the disk, or remove other files from it.", List.of(),
                        Topic.SMALL_DISK));
    }

    private static Optional<Verdict> dataMismatch(IntegrityReport report) {
        String members = String.join(", ", report.different());
        String at = " at revision " + report.revision() + ".";
        return Optional.of(report.majority()
                ? new Verdict(Level.CONCERN, "The data of " + members + " differs from that of the"
                        + " others" + at, "Remove it, and add it again without data.", List.of(),
                        Topic.DIFFERENT_DATA)
                : new Verdict(Level.CONCERN, "The data of " + members + " differs" + at,
                        "No majority agrees. Compare all members:",
                        List.of("endpoint hashkv --cluster"), Topic.DIFFERENT_DATA))
                .filter(verdict -> !members.isEmpty());
    }

    /// The verdicts on damage, followed by the verdict on the backup, even if the backup is
    /// healthy.
    public List<Verdict> verdicts() {
        return Stream.concat(damage.stream(), backup.map(BackupStatus::verdict).stream()).toList();
    }

    /// The verdicts that are not healthy: those about damage, and then that of the backup.
    public List<Verdict> concerns() {
        return verdicts().stream().filter(verdict -> verdict.level() != Level.HEALTHY).toList();
    }
}
