package kv.daemon.init;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.Member;
import kv.daemon.init.ClusterProbe.Answer;

/// The commands with which `kvd init check` starts members that do not answer. A founder that
/// starts without data creates an empty store without users, and the check cannot see the disks.
/// So each command looks for data before it starts a founder.
record StartAdvice(ShellCommands shell) {

    /// @param listed the member list of a member that answers
    Instruction forMember(Answer answer, List<Member> listed) {
        MemberEntry member = answer.member();
        String url = member.url(shell.cluster().peerPort());
        boolean neverStarted = listed.stream().anyMatch(entry ->
                entry.getPeerURLsList().contains(url) && entry.getClientURLsCount() == 0);
        String start;
        if (!isFounder(member)) {
            start = shell.install(member, false);
        } else if (neverStarted) {
            start = shell.installUnlessSetAside(member);
        } else {
            start = shell.startWithData(member, false);
        }
        return Instruction.of(failure(answer)
                + "\nIf a move, restore or recovery is in progress, finish its steps first."
                + "\nIf the member has lost its data, use: " + shell.replaceMember(member)
                + "\nIf the member only needs to be installed and started, run:",
                shell.copyFolder(member), start);
    }

    /// For a cluster in which no member has reported a member list.
    List<Instruction> forCluster(List<Answer> silent) {
        List<Instruction> steps = new ArrayList<>();
        List<String> starts = new ArrayList<>();
        for (Answer answer : silent) {
            steps.add(Instruction.of(failure(answer)));
            starts.add(shell.copyFolder(answer.member()));
            starts.add(shell.startIfData(answer.member()));
        }
        steps.add(new Instruction("""
                If a move, restore or recovery is in progress, finish its steps or take its way back
                ("Go back" in docs/reference/init.md). Otherwise start the members that have data:\
                """, starts));
        List<MemberEntry> members = shell.cluster().members();
        if (members.stream().anyMatch(StartAdvice::isFounder)) {
            steps.add(Instruction.chained("""
                    Only if the cluster has never run, start it empty. These commands stop if any
                    member has data. If the data is lost, see docs/recovery.md.""",
                    Stream.concat(members.stream().map(shell::requireNoData),
                            members.stream().map(one -> shell.install(one, false))).toList()));
        }
        return steps;
    }

    private static boolean isFounder(MemberEntry member) {
        return member.firstStart().join().isEmpty();
    }

    private String failure(Answer answer) {
        return answer.describeSilence() + "\nRead its log: " + shell.log(answer.member());
    }
}
