package kv.member.cluster.peer;

import java.util.List;
import java.util.function.Supplier;
import kv.api.ErrorCode;
import kv.member.cluster.Membership;
import kv.member.consensus.ConsensusState;
import kv.member.consensus.RaftView;
import kv.store.schema.MemberRow;
import kv.transport.peer.PeerLinks;

/// Finds the probable reason why a proposal has timed out: a failed leader, lost connections, or
/// unknown. Any thread.
public final class TimeoutReason {

    private final long selfId;
    private final Supplier<Membership> membership;
    private final PeerLinks links;
    private final long electionNs;

    /// @param electionNs the election timeout in nanoseconds
    public TimeoutReason(
            long selfId, Supplier<Membership> membership, PeerLinks links, long electionNs) {
        this.selfId = selfId;
        this.membership = membership;
        this.links = links;
        this.electionNs = electionNs;
    }

    /// Selects the error for a proposal that has timed out.
    ///
    /// @param startNs the time at which the proposal was made, from the member's clock
    public ErrorCode of(long startNs, ConsensusState state) {
        long electedNs = state.electedNs();
        if (electedNs != 0 && startNs - (electedNs - 2 * electionNs) > 0
                && startNs - electedNs < 0) {
            return ErrorCode.TIMEOUT_DUE_TO_LEADER_FAIL;
        }
        RaftView view = state.view();
        boolean lost = view.hasLeader() && (view.leader() == selfId
                ? !connectedToQuorum(startNs) : !connected(view.leader(), startNs));
        return lost ? ErrorCode.TIMEOUT_DUE_TO_CONNECTION_LOST : ErrorCode.TIMEOUT;
    }

    private boolean connectedToQuorum(long sinceNs) {
        List<MemberRow> members = membership.get().members();
        long connected = members.stream()
                .filter(member -> member.id() == selfId || connected(member.id(), sinceNs))
                .count();
        return connected >= members.size() / 2 + 1;
    }

    private boolean connected(long id, long sinceNs) {
        long activeNs = links.activeSinceNs(id);
        return activeNs != PeerLinks.NEVER && activeNs - sinceNs < 0;
    }
}
