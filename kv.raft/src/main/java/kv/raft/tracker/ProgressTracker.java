package kv.raft.tracker;

import java.util.Optional;
import java.util.function.Consumer;
import kv.raft.model.ConfState;
import kv.raft.model.NodeIds;
import kv.raft.model.RaftConfig.Limits;
import kv.raft.quorum.AckedIndex;
import kv.raft.quorum.JointConfig;
import kv.raft.quorum.VoteResult;
import kv.raft.quorum.VoteTally;

/// The progress of all members, in ascending order of id. Created for each term in which a member
/// leads. Confined to the raft thread.
public final class ProgressTracker {

    private final Limits limits;
    private final AckedIndex matches = id -> matchOf(id);
    private final AckedIndex reads = id -> readAckOf(id);
    private JointConfig voters = JointConfig.of(ConfState.EMPTY);
    private NodeIds ids = NodeIds.of();
    private Progress[] progresses = new Progress[0];

    /// Creates a tracker without members.
    public ProgressTracker(Limits limits) {
        this.limits = limits;
    }

    /// Changes to a new membership. Existing members keep their progress, and new ones begin at
    /// `next`. A new member counts as active until the next quorum check, so that the leader does
    /// not step down before the member had time to respond.
    public void follow(ConfState membership, long next) {
        NodeIds members = membership.voters()
                .union(membership.votersOutgoing())
                .union(membership.learners());
        Progress[] kept = new Progress[members.size()];
        for (int i = 0; i < kept.length; i++) {
            long id = members.get(i);
            kept[i] = find(id);
            if (kept[i] == null) {
                kept[i] = new Progress(id, next,
                        new Inflights(limits.inflightMessages(), limits.inflightBytes()));
                kept[i].recentActive(true);
            }
        }
        voters = JointConfig.of(membership);
        ids = members;
        progresses = kept;
    }

    /// The progress of a member; empty if the id is not a member.
    public Optional<Progress> progress(long id) {
        return Optional.ofNullable(find(id));
    }

    /// Creates the progress for a leader that was removed from the cluster. It is not in the
    /// tracker and counts towards no quorum.
    public Progress untracked(long id) {
        return new Progress(id, 1,
                new Inflights(limits.inflightMessages(), limits.inflightBytes()));
    }

    /// Calls the action for each member, in ascending order of id.
    public void forEach(Consumer<Progress> action) {
        for (Progress progress : progresses) {
            action.accept(progress);
        }
    }

    public boolean isVoter(long id) {
        return voters.contains(id);
    }

    /// The newest index that a quorum holds durably.
    public long committedIndex() {
        return voters.committedIndex(matches);
    }

    /// The newest index that any member holds durably.
    public long highestMatch() {
        long highest = 0;
        for (Progress progress : progresses) {
            highest = Math.max(highest, progress.match());
        }
        return highest;
    }

    /// The number of the newest read-index request that a quorum has confirmed.
    public long confirmedRead() {
        return voters.committedIndex(reads);
    }

    /// Whether a quorum has responded since the last call, counting the leader itself.
    public boolean checkQuorum(long leader) {
        VoteTally tally = new VoteTally();
        for (Progress progress : progresses) {
            boolean self = progress.id() == leader;
            tally.record(progress.id(), self || progress.isRecentActive());
            progress.recentActive(self);
        }
        return voters.voteResult(tally) == VoteResult.WON;
    }

    private long matchOf(long id) {
        return find(id).countedMatch();
    }

    private long readAckOf(long id) {
        return find(id).readAcked();
    }

    private Progress find(long id) {
        int position = ids.position(id);
        return position < 0 ? null : progresses[position];
    }
}
