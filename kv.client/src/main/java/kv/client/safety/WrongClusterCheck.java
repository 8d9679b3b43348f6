package kv.client.safety;

import java.util.List;
import java.util.Optional;
import kv.api.report.JoinStatusReport;
import kv.client.cluster.ClusterView;
import kv.client.cluster.MemberView;
import kv.client.cluster.Topic;
import kv.client.cluster.Verdict;
import kv.client.local.MemberCalls;

/// Finds the members whose `--join` names another cluster. Their operator may take them for members
/// of that cluster, although their writes never reach it. Stateless.
public final class WrongClusterCheck {

    private WrongClusterCheck() {
    }

    /// Asks the members that have just returned their status.
    ///
    /// @throws kv.api.KvException if the members refuse the caller
    public static List<Verdict> read(MemberCalls calls, ClusterView view) {
        return calls.askSome(id -> view.member(id).flatMap(MemberView::status).isPresent(), "join",
                JoinStatusReport.class, WrongClusterCheck::finding).values().stream()
                .flatMap(Optional::stream).toList();
    }

    static Optional<Verdict> finding(String member, JoinStatusReport report) {
        return Optional.ofNullable(report.otherCluster()).map(id -> new Verdict(
                Verdict.Level.CONCERN, member + " has not joined cluster " + id
                        + ", which its --join names, because it has the data of this one.",
                "Correct --join. Or, to join that cluster, stop " + member + " and move its data"
                        + " directory away.", List.of(), Topic.JOIN));
    }
}
