package kv.member;

import java.util.concurrent.TimeUnit;
import kv.member.config.ServerConfig;
import kv.member.consensus.RaftView;

/// What the services and background tasks of a member are created from.
///
/// @param world the disk, clock, metrics and network
/// @param state the member's state, which the loops own
record OpenedMember(
        ServerConfig config, MemberEnvironment world, MemberLoops.State state, MemberLoops loops) {

    long id() {
        return state.recoveredLog().memberId();
    }

    /// How long a request may wait for consensus, in nanoseconds.
    long requestTimeoutNs() {
        return TimeUnit.MILLISECONDS.toNanos(config.timing().requestTimeoutMs());
    }

    /// The term in which this member leads, 0 if it does not lead or has not yet applied an entry
    /// of that term. When such an entry is applied, so are all entries of earlier leaders. Any
    /// thread.
    long leadingTerm() {
        RaftView view = loops.raft().view();
        return view.leads() && state.store().view().term() == view.term() ? view.term() : 0;
    }

    /// The number of entries that are committed and not yet applied. Any thread.
    long backlog() {
        return loops.raft().commitIndex() - state.store().view().appliedIndex();
    }
}
