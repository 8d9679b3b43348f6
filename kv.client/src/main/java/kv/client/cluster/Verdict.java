package kv.client.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import kv.api.ErrorCode;
import kv.api.report.IntegrityReport;
import kv.client.call.Handshakes;

/// The state of the cluster in one sentence, with what to do about it.
///
/// @param level the severity
/// @param sentence describes the state for the operator
/// @param advice the next safe step; empty if there is nothing to do
/// @param commands of kvsh that carry out the advice, in this order
/// @param topic where to act, and where to read more
public record Verdict(
        Level level, String sentence, String advice, List<String> commands, Topic topic) {

    /// The last resort after the loss of the quorum.
    static final String LOST = "Only if they are permanently lost, stop the survivor and run"
            + " kvd recover (etcd: --force-new-cluster), as docs/recovery.md describes.";
    /// The beginning of the error of a kvd member whose memory for data is full.
    private static final String NO_MEMORY = ErrorCode.NO_SPACE.text() + ": ";

    private static final String LEARNER_WAITS = "a learner serves no clients until it has caught"
            + " up. Its log says what it waits for. Check that the leader reaches its peer URL.";

    /// The part of the quota above which the used space is reported as a problem.
    private static final double FULL = 0.8;

    /// Severities in ascending order.
    public enum Level {
        /// The cluster works, and there is nothing to do.
        HEALTHY,
        /// Requests succeed, but something needs attention.
        CONCERN,
        /// Some requests fail.
        DEGRADED,
        /// The server does not respond.
        DOWN
    }

    private Verdict(Level level, String sentence, String advice, Topic topic) {
        this(level, sentence, advice, List.of(), topic);
    }

    /// Describes the most severe problem of the cluster.
    public static Verdict of(ClusterView view) {
        List<Verdict> faults = faults(view);
        return faults.isEmpty() ? healthy(view) : faults.getFirst();
    }

    /// Describes all problems of the cluster, the most severe first. The list is empty if there are
    /// none.
    public static List<Verdict> faults(ClusterView view) {
        if (view.silence().isPresent()) {
            return List.of(new Verdict(Level.DOWN,
                    "The server is not reachable: " + view.silence().get() + ".",
                    Handshakes.hasFailed(view.silence().get())
                            ? "" : "Check whether it is running, and its log.", Topic.MEMBER_DOWN));
        }
        List<Verdict> faults = new ArrayList<>();
        membership(view, faults);
        leader(view, faults);
        alarms(view, faults);
        withheldData(view, faults);
        if (view.leaderId() != 0) {
            reads(view, faults);
            voterReads(view, faults);
            silentMembers(view, faults);
            unstartedMembers(view, faults);
            faults.addAll(ReplicaLag.concerns(view));
        }
        unchecked(view, faults);
        faults.addAll(stuckJoins(view));
        VersionMix.concern(view).ifPresent(faults::add);
        space(view, faults);
        lostLogins(view, faults);
        Promotions.awaited(view).stream().filter(one -> one.level() == Level.CONCERN)
                .forEach(faults::add);
        return faults;
    }

    private static void membership(ClusterView view, List<Verdict> faults) {
        if (!view.checks().differentLists().isEmpty()) {
            faults.add(new Verdict(Level.DEGRADED, "The members disagree on who belongs to the"
                    + " cluster: " + String.join("; ", view.checks().differentLists()) + ".",
                    "Clients get different data from them. Check the endpoints. If a member has"
                            + " founded a cluster of its own, stop it, and replace it as"
                            + " docs/recovery.md describes.", Topic.REPLACEMENT));
        }
    }

    /// Precedes the failed reads, which it explains.
    private static void withheldData(ClusterView view, List<Verdict> faults) {
        String members = names(view.members().stream().filter(member -> member.status()
                .filter(status -> status.getErrorsList().contains(IntegrityReport.DATA_WITHHELD))
                .isPresent()).toList());
        if (!members.isEmpty()) {
            faults.add(new Verdict(Level.DEGRADED, "Reads and writes fail at " + members
                    + ", whose data a majority contradicts.", "Send clients to the other members."
                    + " Before you replace any, see Members differ in docs/recovery.md.",
                    Topic.DIFFERENT_DATA));
        }
    }

    private static void voterReads(ClusterView view, List<Verdict> faults) {
        if (!view.checks().failedReads().isEmpty()) {
            faults.add(new Verdict(Level.DEGRADED,
                    "Linearizable reads fail at " + withReasons(view.checks().failedReads()) + ".",
                    "If this lasts, check the log and the disk there, and the connections to the"
                            + " other members.", Topic.MEMBER_DOWN));
        }
    }

    /// Says nothing after another fault, which is the probable reason.
    private static void unchecked(ClusterView view, List<Verdict> faults) {
        if (faults.isEmpty() && !view.checks().unchecked().isEmpty()) {
            faults.add(new Verdict(Level.CONCERN, "The cluster has a leader. Unchecked: "
                    + withReasons(view.checks().unchecked()) + ".",
                    "Ask as root, with an endpoint for each member. After a timeout, check"
                            + " whether writes work.", Topic.HEALTH));
        }
    }

    /// Formats names with their reasons, such as `m1, m2 (timed out); m3 (denied)`.
    private static String withReasons(Map<String, String> reasons) {
        return reasons.keySet().stream().collect(Collectors.groupingBy(
                        reasons::get, LinkedHashMap::new, Collectors.joining(", ")))
                .entrySet().stream().map(group -> group.getValue() + " (" + group.getKey() + ")")
                .collect(Collectors.joining("; "));
    }

    private static void leader(ClusterView view, List<Verdict> faults) {
        if (view.leaderId() == 0) {
            String silent = names(view.silentMembers());
            faults.add(new Verdict(Level.DEGRADED, "There is no leader: reads and writes fail."
                    + (silent.isEmpty() ? "" : " Not reachable: " + silent + ".")
                    + ReplicaLag.sentences(view),
                    silent.isEmpty() ? "If this lasts, check that the members reach each other."
                            : "Start at least " + missingVoters(view) + " of them. Until then, kvsh"
                                    + " get, ls and export can read from a survivor with"
                                    + " --consistency s. " + LOST, Topic.LOST_QUORUM));
        }
    }

    private static long missingVoters(ClusterView view) {
        return Math.max(1, view.quorum() - view.respondingVoters());
    }

    private static void alarms(ClusterView view, List<Verdict> faults) {
        if (has(view, "CORRUPT")) {
            faults.add(new Verdict(Level.DEGRADED,
                    "Members have different data (alarm CORRUPT): requests fail.",
                    "Compare the hashes, then replace the member that differs.",
                    List.of("endpoint hashkv --cluster"), Topic.DIFFERENT_DATA));
        }
        if (has(view, "NOSPACE")) {
            faults.add(onlyFullVoter(view).map(full -> noSpaceAt(full, view)).orElse(noSpace()));
        }
        view.members().stream().flatMap(member -> member.status().stream())
                .flatMap(status -> status.getErrorsList().stream())
                .filter(error -> error.startsWith(NO_MEMORY)).findFirst()
                .ifPresent(error -> faults.add(new Verdict(Level.DEGRADED,
                        "Writes fail, reads work: " + error.substring(NO_MEMORY.length()) + ".",
                        "After deleting keys that are not needed, remove the key history:",
                        List.of("compact now"), Topic.DATA_MEMORY)));
    }

    /// The voter that has raised `NOSPACE`, if other voters respond and have room.
    private static Optional<MemberView> onlyFullVoter(ClusterView view) {
        List<MemberView> full = view.members().stream()
                .filter(member -> !member.learner() && isFull(member)).toList();
        boolean only = full.size() == 1 && view.respondingVoters() > 1
                && view.alarms().equals(
                        List.of(new ClusterView.Alarm(full.getFirst().id(), "NOSPACE")));
        return only ? Optional.of(full.getFirst()) : Optional.empty();
    }

    /// A voter with the same quota as another voter is probably only the first to be full.
    private static Verdict noSpaceAt(MemberView full, ClusterView view) {
        String sentence = "The space quota of " + full.shownName()
                + " is used up (alarm NOSPACE): writes fail, reads work.";
        long quotaBytes = full.status().orElseThrow().getDbSizeQuota();
        if (view.members().stream().filter(member -> !member.learner() && member.id() != full.id())
                .flatMap(member -> member.status().stream())
                .anyMatch(status -> status.getDbSizeQuota() == quotaBytes)) {
            return new Verdict(Level.DEGRADED, sentence, "Raise its --quota-backend-bytes, or free"
                    + " space. " + noSpace().advice(), noSpace().commands(), Topic.NO_SPACE);
        }
        return new Verdict(Level.DEGRADED, sentence, "No other voter reports a full quota. Restart "
                + full.shownName() + " with a higher --quota-backend-bytes, then clear the alarm:",
                List.of("alarm disarm"), Topic.NO_SPACE);
    }

    /// The verdict if the space quota is used up.
    public static Verdict noSpace() {
        return new Verdict(Level.DEGRADED,
                "The space quota is used up (alarm NOSPACE): writes fail, reads work.",
                "In kvsh, du --history shows what takes the space. Members of kvd with"
                        + " --auto-compaction-mode=space compact by themselves. To write again now,"
                        + " delete values that are not needed, then remove the key history and"
                        + " clear the alarm:", List.of("reclaim"), Topic.NO_SPACE);
    }

    private static boolean has(ClusterView view, String kind) {
        return view.alarms().stream().anyMatch(alarm -> alarm.kind().equals(kind));
    }

    private static void reads(ClusterView view, List<Verdict> faults) {
        // "permission denied" is not a fault, because it also shows that a quorum has responded.
        view.read().failure().filter(failure -> !MemberProbe.refusesCaller(failure))
                .ifPresent(failure -> faults.add(new Verdict(Level.DEGRADED,
                        "A linearizable read failed: " + failure + ".",
                        "Check that more than half of the voting members run.",
                        Topic.LOST_QUORUM)));
    }

    private static void silentMembers(ClusterView view, List<Verdict> faults) {
        List<MemberView> silent = view.lostMembers();
        if (silent.isEmpty()) {
            return;
        }
        String effect = effect(view, faults);
        boolean someRun = faults.isEmpty() && view.respondingVoters() < view.quorum()
                && silent.stream().noneMatch(member -> member.lacksTls()
                        || Handshakes.hasFailed(member.silence().orElseThrow()));
        faults.add(new Verdict(Level.CONCERN, "Not reachable: " + names(silent) + "." + effect,
                someRun ? "A quorum responds, so they are unchecked, but not all down. Name"
                        + " addresses that reach them from here in --endpoints." : advice(silent),
                Topic.MEMBER_DOWN));
    }

    private static void unstartedMembers(ClusterView view, List<Verdict> faults) {
        for (MemberView member : view.silentMembers()) {
            if (member.hasNotStarted()) {
                faults.add(new Verdict(Level.CONCERN, "The new member " + member.shownName()
                        + " has not started yet." + effect(view, faults),
                        "Start it" + (member.learner() ? " and then promote it" : "") + ", or"
                                + " remove it. The console's page Members has its start command.",
                        Topic.MEMBERSHIP));
            }
        }
    }

    /// What missing members mean for clients; empty after a fault that has said so.
    private static String effect(ClusterView view, List<Verdict> faults) {
        boolean last = view.respondingVoters() == view.quorum();
        return !faults.isEmpty() ? "" : " Reads and writes still work"
                + (last ? "; if one more voting member fails, they stop." : ".");
    }

    /// The stuck joins that [#of] does not describe, because another problem comes first. That is
    /// often their cause.
    public static List<Verdict> furtherStuckJoins(ClusterView view) {
        return stuckJoins(view).stream().filter(join -> !join.equals(of(view))).toList();
    }

    private static List<Verdict> stuckJoins(ClusterView view) {
        List<Verdict> faults = new ArrayList<>();
        for (MemberView member : view.members()) {
            member.learning().filter(join -> join.state().equals("stuck")).ifPresent(join ->
                    faults.add(new Verdict(Level.CONCERN, member.shownName() + " cannot finish its"
                            + " join: " + join.obstacle() + ".",
                            "Next: " + join.nextStep() + ".", Topic.JOIN)));
        }
        return faults;
    }

    private static void lostLogins(ClusterView view, List<Verdict> faults) {
        if (!view.membersWithoutLogin().isEmpty()) {
            faults.add(new Verdict(Level.CONCERN, "Your login is not known at "
                    + names(view.membersWithoutLogin()) + ": a member loses it in a restart.",
                    "Log out and in again, to see the state of all members.", Topic.LOGINS));
        }
    }

    /// A member that was not asked may be healthy, so it must not be restarted or replaced.
    private static String advice(List<MemberView> silent) {
        List<MemberView> unasked = silent.stream().filter(MemberView::lacksTls).toList();
        List<MemberView> others = silent.stream().filter(member -> !member.lacksTls()).toList();
        return unasked.isEmpty() ? remedy(silent) : "Not asked, because the login would go without"
                + " TLS: " + names(unasked) + ". Advertise an https URL there."
                + (others.isEmpty() ? "" : " For " + names(others) + ": " + remedy(others));
    }

    /// A member that has ended refuses connections at once. One that hangs lets calls and
    /// handshakes time out. One that refuses a handshake runs, and the reason has the next step.
    private static String remedy(List<MemberView> silent) {
        for (MemberView member : silent) {
            if (member.learner() && member.silence().filter(Handshakes::wasClosed).isPresent()) {
                return member.shownName() + " is probably starting: " + LEARNER_WAITS;
            }
            if (member.silence().filter(Handshakes::hasFailed).isPresent()) {
                return "At " + member.shownName() + ": " + member.silence().get() + ".";
            }
        }
        if (silent.size() > 1) {
            return "Start them again, or replace them if they are lost.";
        }
        if (silent.getFirst().learner() && silent.getFirst().timedOut()) {
            return "It hangs, is cut off, or is starting: " + LEARNER_WAITS;
        }
        return silent.getFirst().timedOut()
                ? "It hangs or is cut off. Check its machine and its log, then restart it."
                : "Start it again, or replace it if it is lost.";
    }

    private static String names(List<MemberView> members) {
        return members.stream().map(MemberView::shownName).collect(Collectors.joining(", "));
    }

    private static void space(ClusterView view, List<Verdict> faults) {
        view.members().stream().filter(Verdict::isFull)
                .sorted(Comparator.comparing(MemberView::learner))
                .forEach(member -> faults.add(nearlyFull(member)));
    }

    /// The voters' history must not be given up for a learner.
    private static Verdict nearlyFull(MemberView member) {
        String sentence = "The cluster works; " + member.shownName() + " has used "
                + Math.round(100 * member.quotaUsed()) + " % of its space quota.";
        if (member.learner()) {
            return new Verdict(Level.CONCERN, sentence,
                    "Check the free disk space of this learner, and raise its"
                            + " --quota-backend-bytes.", Topic.NO_SPACE);
        }
        return new Verdict(Level.CONCERN, sentence,
                "Remove the key history and release the space, or raise --quota-backend-bytes.",
                noSpace().commands(), Topic.NO_SPACE);
    }

    static boolean isFull(MemberView member) {
        return member.quotaUsed() > FULL;
    }

    private static Verdict healthy(ClusterView view) {
        String leader = view.member(view.leaderId()).map(MemberView::shownName)
                .orElse(Long.toHexString(view.leaderId()));
        String sentence = view.members().size() == 1
                ? "Healthy. One member (" + leader + "), no alarms."
                : "Healthy. " + view.members().size() + " members, " + leader
                        + " leads, no alarms.";
        return new Verdict(Level.HEALTHY, sentence + ReplicaLag.sentences(view), "", Topic.HEALTH);
    }
}
