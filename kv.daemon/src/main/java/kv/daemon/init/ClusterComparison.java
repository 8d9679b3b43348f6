package kv.daemon.init;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import kv.api.pb.etcdserverpb.Member;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.report.LimitsReport;
import kv.client.limit.ClusterLimits;
import kv.client.limit.MissingLimit;
import kv.daemon.init.ClusterProbe.Access;
import kv.daemon.init.ClusterProbe.Answer;

/// Finds where the members' answers differ from the folder, and the commands that mend that.
final class ClusterComparison {

    private final ShellCommands shell;
    private final ClusterDescription cluster;
    private final List<Instruction> problems = new ArrayList<>();

    private ClusterComparison(ShellCommands shell) {
        this.shell = shell;
        cluster = shell.cluster();
    }

    /// @param answers of the folder's members, and then of its former members
    static List<Instruction> problems(ShellCommands shell, List<Answer> answers)
            throws IOException {
        var comparison = new ClusterComparison(shell);
        List<Answer> present = answers.stream()
                .filter(answer -> shell.cluster().members().contains(answer.member())).toList();
        for (Answer answer : present) {
            if (answer.trust().isPresent() && comparison.files(answer).isAheadOfFolder()) {
                // Any other advice could undo the changes of the newer folder.
                return List.of(Instruction.of(answer.member().name() + " has a revocation or a CA"
                        + " that this folder does not know, so the folder may be an older copy.\n"
                        + "Copy nothing. See \"Keep one working copy\" in docs/security.md."));
            }
        }
        List<Member> serving = answers.stream().filter(answer -> answer.access().isPresent())
                .findFirst().flatMap(Answer::list).map(MemberListResponse::getMembersList)
                .orElse(List.of());
        if (comparison.wouldRemoveQuorum(serving)) {
            return List.of(Instruction.of("""
                    The cluster has a quorum, but the folder lacks voters that it needs, as after
                    kvd init recover. A cluster with a quorum needs no recovery: take the way back
                    ("Go back" in docs/reference/init.md). After kvd init remove or --replaces,
                    finish the printed steps of each command."""));
        }
        if (present.stream().anyMatch(Answer::hasExpiredCertificate)) {
            return adviseRenewal(present);
        }
        if (mayBeShutOut(present)) {
            present.forEach(answer -> comparison.add(answer.describeSilence()));
            comparison.add("""
                    No member confirms that this folder is the newest copy, and an older copy would
                    undo revocations: see "Keep one working copy" in docs/security.md. If this copy
                    is the newest, check the network, and finish the steps of the last command.""");
            return comparison.problems;
        }
        comparison.compareCluster(present);
        comparison.startSilentMembers(present); // before any restart, which needs a spare voter
        for (Answer answer : answers.stream().filter(Answer::hasAnswered).toList()) {
            if (present.contains(answer)) {
                comparison.compareMember(answer);
            } else {
                comparison.compareFormerMember(answer, serving);
            }
        }
        comparison.compareLimits(present);
        return comparison.problems;
    }

    /// Such a member runs. The advice for a silent member would restart it, and so end the
    /// connections that keep it in the cluster.
    private static List<Instruction> adviseRenewal(List<Answer> answers) {
        String failures = answers.stream().filter(Answer::hasExpiredCertificate)
                .map(Answer::describeSilence).collect(Collectors.joining("\n"));
        return List.of(Instruction.of(failures + "\nDo not restart any member. If this folder is"
                + " the newest copy, follow\n\"A certificate has expired\" in docs/recovery.md."));
    }

    /// Whether members may be running that refuse the folder's key, as after `revoke root` in
    /// another copy of the folder.
    private static boolean mayBeShutOut(List<Answer> answers) {
        return answers.stream().noneMatch(Answer::hasAnswered)
                && !answers.stream().allMatch(one ->
                        one.failure().toLowerCase(Locale.ROOT).contains("connection refused"));
    }

    private boolean wouldRemoveQuorum(List<Member> listed) throws IOException {
        List<Member> voters = listed.stream().filter(entry -> !entry.getIsLearner()).toList();
        long unknown = voters.stream().filter(entry -> cluster.members().stream()
                .noneMatch(member -> describes(entry, member, listed))).count();
        // One of two voters is no majority, but a recovery is no order to remove that voter.
        return unknown > voters.size() / 2 || unknown > 0 && LastChange.read(shell.root(), cluster)
                .filter(change -> change.name().equals("recover")).isPresent();
    }

    /// A member that is part of a quorum gets no command that could be pasted without a thought.
    private void compareFormerMember(Answer answer, List<Member> serving) {
        String problem = "The former member " + answer.member().name() + " still runs";
        String url = answer.member().url(cluster.peerPort());
        if (serving.stream().anyMatch(entry -> entry.getPeerURLsList().contains(url))) {
            add(problem + ". Stop that member only after its removal.");
        } else if (answer.access().isPresent()) {
            add(problem + ", in a second cluster that takes writes.\nIf the folder's cluster is the"
                    + " right one, stop that member at once, and keep its data:\n"
                    + shell.shutOff(answer.member()));
        } else {
            add(problem + ". Stop that member, and keep its data:", shell.shutOff(answer.member()));
        }
    }

    private void startSilentMembers(List<Answer> answers) {
        var advice = new StartAdvice(shell);
        List<Answer> silent = answers.stream().filter(answer -> !answer.hasAnswered()).toList();
        Optional<MemberListResponse> list =
                answers.stream().flatMap(answer -> answer.list().stream()).findFirst();
        if (list.isPresent()) {
            silent.forEach(one -> problems.add(advice.forMember(one, list.get().getMembersList())));
        } else if (!silent.isEmpty()) {
            problems.addAll(advice.forCluster(silent));
        }
    }

    private MemberFilesCheck files(Answer answer) {
        return new MemberFilesCheck(shell, answer.member(), answer.trust().orElseThrow());
    }

    private void compareMember(Answer answer) throws IOException {
        MemberEntry member = answer.member();
        if (answer.trust().isPresent()) {
            problems.addAll(files(answer).problems());
        } else {
            add(member.name() + " does not report its files, so they cannot be compared. That"
                    + " member needs this\nversion of kvd, and must serve HTTP at its client URL"
                    + " (do not set listen-client-http-urls).");
        }
        if (answer.access().isEmpty()) {
            add(member.name() + " runs, but does not serve: " + answer.failure(),
                    shell.kvsh("status"), shell.log(member));
        }
    }

    private void compareCluster(List<Answer> answers) {
        Map<Long, List<String>> namesByClusterId = new LinkedHashMap<>();
        for (Answer answer : answers) {
            if (answer.list().isPresent()) {
                long id = answer.list().get().getHeader().getClusterId();
                namesByClusterId.computeIfAbsent(id, _ -> new ArrayList<>())
                        .add(answer.member().name());
            }
        }
        if (namesByClusterId.size() > 1) {
            add("The members belong to different clusters: " + namesByClusterId.values()
                    + ".\nStop the members with outdated data, and keep that data. Then restore"
                    + " each of those members,\nor add the member again with: "
                    + shell.init("member NAME=HOST --replaces NAME"));
            return;
        }
        for (Answer answer : answers) {
            if (answer.access().isPresent()) {
                compareMemberList(answer.list().orElseThrow().getMembersList());
                compareAccess(answer.access().get());
                return;
            }
        }
    }

    private void compareMemberList(List<Member> listed) {
        List<MemberEntry> missing = new ArrayList<>(cluster.members());
        for (Member entry : listed) {
            Optional<MemberEntry> member =
                    missing.stream().filter(one -> describes(entry, one, listed)).findFirst();
            if (member.isPresent()) {
                missing.remove(member.get());
                compareEntry(member.get(), entry);
            } else {
                add("The cluster lists " + entry.getName() + " " + entry.getPeerURLsList()
                        + ", but the folder does not. To remove that member, run:",
                        shell.kvsh("member remove " + Long.toHexString(entry.getID())));
            }
        }
        for (MemberEntry member : missing) {
            add(member.name() + " has not joined the cluster. If the member was removed, or did"
                    + " not join within a week, run: " + shell.replaceMember(member));
        }
    }

    /// The URL comes first: a new member has no name yet, or the name of the member it replaces.
    private boolean describes(Member entry, MemberEntry member, List<Member> listed) {
        String url = member.url(cluster.peerPort());
        boolean sameName = entry.getName().equals(member.name());
        if (entry.getPeerURLsList().contains(url)) {
            return sameName || entry.getName().isEmpty();
        }
        return sameName && listed.stream().noneMatch(one -> one.getPeerURLsList().contains(url));
    }

    private void compareEntry(MemberEntry member, Member entry) {
        String id = Long.toHexString(entry.getID());
        String url = member.url(cluster.peerPort());
        if (!entry.getPeerURLsList().contains(url)) {
            add("The cluster lists " + member.name() + " at " + entry.getPeerURLsList()
                    + ". If you have used --replaces, remove that old member."
                    + "\nIf the member has moved, update its address:",
                    shell.kvsh("member update " + id + " --peer-urls " + ShellCommands.quote(url)));
        }
        if (member.isReplica() && !entry.getIsLearner()) {
            add(member.name() + " is a voter, but a replica in the folder. To replace it, run:",
                    shell.replaceMember(member));
        } else if (!member.isReplica() && entry.getIsLearner()) {
            add(member.name() + " is a learner, but a voter in the folder. If no join or recovery"
                    + " is in progress, run:", shell.kvsh("member promote " + id));
        }
    }

    private void compareAccess(Access access) {
        if (!access.enabled()) {
            add("Authentication is off, so anyone with a certificate can change all data. Run:",
                    shell.path("admin/enable-auth"));
        }
        for (String user : cluster.revokedUsers()) {
            if (access.users().contains(user)) {
                add(user + " is revoked, but is still a user, and can log in to the console with a"
                        + " password. Delete the user:",
                        shell.kvsh("user delete " + user));
            }
        }
        for (String user : cluster.users()) {
            if (!user.equals(ClusterDescription.ROOT) && !access.users().contains(user)) {
                add(user + " has a certificate, but is not a user in the cluster.\nAdd the user,"
                        + " with --no-password for an application:",
                        shell.kvsh("user add " + user));
            }
        }
    }

    /// The folder has no rate limits, so the members are compared with each other.
    private void compareLimits(List<Answer> answers) {
        Map<String, LimitsReport> reports = new LinkedHashMap<>();
        for (Answer answer : answers) {
            answer.limits().ifPresent(report -> reports.put(answer.member().name(), report));
        }
        for (MissingLimit missing : ClusterLimits.ofReports(reports).missingLimits()) {
            add(missing.sentence() + "\n" + MissingLimit.REMEDY,
                    shell.kvsh(missing.limit().setCommand()));
        }
    }

    private void add(String problem, String... commands) {
        problems.add(Instruction.of(problem, commands));
    }
}
