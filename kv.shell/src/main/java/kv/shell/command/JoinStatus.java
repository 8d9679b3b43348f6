package kv.shell.command;

import java.util.List;
import java.util.stream.Stream;
import kv.api.KvException;
import kv.client.cluster.ClusterView;
import kv.client.cluster.Verdict;
import kv.client.safety.WrongClusterCheck;
import kv.shell.session.CommandFailure;
import kv.shell.session.Connection;

/// The findings of the command `status` about stuck or misdirected joins. They are shown even if
/// the cluster has a more severe problem.
final class JoinStatus {

    private JoinStatus() {
    }

    static List<Verdict> of(Connection connection, ClusterView view) {
        return Stream.concat(Verdict.furtherStuckJoins(view).stream(),
                otherClusters(connection, view).stream()).toList();
    }

    private static List<Verdict> otherClusters(Connection connection, ClusterView view) {
        try {
            return view.leaderId() == 0 ? List.of()
                    : connection.atMembers(calls -> WrongClusterCheck.read(calls, view));
        } catch (KvException | CommandFailure _) {
            return List.of();
        }
    }
}
