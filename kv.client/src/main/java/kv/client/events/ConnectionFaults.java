package kv.client.events;

import java.util.List;
import kv.api.report.LostMembersReport;
import kv.client.cluster.ClusterView;
import kv.client.cluster.MemberView;
import kv.client.cluster.Topic;
import kv.client.cluster.Verdict;
import kv.client.local.MemberCalls;

/// Finds pairs of members that depend on their old connections, because new connections between
/// them fail. Stateless.
public final class ConnectionFaults {

    private ConnectionFaults() {
    }

    /// Asks the members that have just returned their status.
    ///
    /// @return one verdict with a line for each pair of members; none if all is well
    public static List<Verdict> read(MemberCalls calls, ClusterView view) {
        return view.members().size() < 2 ? List.of() : verdicts(calls.askSome(
                id -> view.member(id).flatMap(MemberView::status).isPresent(), "lost-members",
                LostMembersReport.class, (member, report) -> report.connectionFaults().stream()
                        .map(fault -> sentence(member, fault, view)).toList())
                .values().stream().flatMap(List::stream).toList());
    }

    /// Removes duplicates, because both members of a pair report a fault in the same words.
    static List<Verdict> verdicts(List<String> sentences) {
        return sentences.isEmpty() ? List.of() : List.of(new Verdict(Verdict.Level.CONCERN,
                String.join("\n", sentences.stream().distinct().sorted().toList()),
                "Older connections still carry the cluster, and a restart would end them. Correct"
                        + " the cause first; new certificates need no restart.", List.of(),
                Topic.PEER_CONNECTIONS));
    }

    private static String sentence(String member, LostMembersReport.Fault fault, ClusterView view) {
        String peer = view.member(Long.parseUnsignedLong(fault.peer(), 16))
                .map(MemberView::shownName).orElse(fault.peer());
        return (fault.outgoing() ? member : peer) + " cannot open new connections to "
                + (fault.outgoing() ? peer : member) + ": " + fault.reason() + ".";
    }
}
