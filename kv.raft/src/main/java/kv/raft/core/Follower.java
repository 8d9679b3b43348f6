package kv.raft.core;

import java.util.ArrayList;
import java.util.List;
import kv.raft.model.Context;
import kv.raft.model.EntryId;
import kv.raft.model.InvariantError;
import kv.raft.model.Message.Answer;
import kv.raft.model.Message.Append;
import kv.raft.model.Message.AppendResponse;
import kv.raft.model.Message.Heartbeat;
import kv.raft.model.Message.HeartbeatResponse;
import kv.raft.model.Message.InstallSnapshot;
import kv.raft.model.Message.Propose;
import kv.raft.model.Message.ReadIndex;
import kv.raft.model.Message.ReadIndexResponse;
import kv.raft.model.Outcome;
import kv.raft.model.Outcome.Dropped;
import kv.raft.model.Outcome.Forwarded;
import kv.raft.model.Payload;
import kv.raft.model.Proposal;
import kv.raft.model.ReadState;
import kv.raft.model.SnapshotMeta;
import kv.raft.model.SoftState.RoleKind;

/// A follower copies the leader's log and campaigns when it has no contact with a leader (Raft
/// §5.2, §5.3). Confined to the raft thread.
final class Follower implements Role {

    private final Raft raft;
    /// The index in the last acknowledgement of an append in this term.
    private long acknowledged;

    Follower(Raft raft) {
        this.raft = raft;
    }

    @Override
    public RoleKind kind() {
        return RoleKind.FOLLOWER;
    }

    @Override
    public void tick() {
        raft.elector().campaignOnTimeout();
    }

    @Override
    public void append(Append message) {
        raft.onLeaderMessage(message.from());
        RaftLog log = raft.log();
        long prevIndex = message.prev().index();
        if (prevIndex < log.commit()) {
            acknowledge(message.from(), log.commit());
        } else if (log.matches(message.prev())) {
            raft.merge(message.entries());
            boolean commits = log.commitTo(Math.min(message.commit(), message.lastIndex()));
            // A commit notice needs no second acknowledgement. If the first one was lost, the
            // leader asks again after the next heartbeat, with an append that commits nothing.
            if (!commits || !message.entries().isEmpty() || prevIndex != acknowledged) {
                acknowledge(message.from(), message.lastIndex());
            }
        } else if (prevIndex == log.commit() && message.prev().term() != 0 && !isOnlyFounded()) {
            // Every leader has all committed entries. A rejection would only repeat this append.
            throw new InvariantError("the leader's entry " + prevIndex + " has the term "
                    + message.prev().term() + ", but this member has committed another one. The"
                    + " others have lost acknowledged writes, or were restored: keep this member's"
                    + " data directory, and replace the member");
        } else {
            EntryId hint = log.newestUpTo(prevIndex, message.prev().term());
            raft.output().sendAfterPersist(AppendResponse.reject(
                    message.from(), raft.id(), raft.term(), prevIndex, hint));
        }
    }

    /// Whether no more is committed than one entry for each founder. No leader has written these,
    /// so the logs of separately restored members may differ there; a snapshot replaces them.
    private boolean isOnlyFounded() {
        return raft.log().commit() == raft.membership().voters().size();
    }

    @Override
    public void heartbeat(Heartbeat message) {
        raft.onLeaderMessage(message.from());
        raft.log().commitTo(message.commit());
        raft.sendOnceTermIsDurable(new HeartbeatResponse(
                message.from(), raft.id(), raft.term(), message.context()));
    }

    /// Accepts a snapshot even if its membership does not contain this member: the change that adds
    /// it may come after the snapshot.
    @Override
    public void installSnapshot(InstallSnapshot message) {
        raft.onLeaderMessage(message.from());
        SnapshotMeta meta = message.snapshot();
        RaftLog log = raft.log();
        if (meta.index() <= log.commit()) {
            acknowledge(message.from(), log.commit());
        } else if (log.matches(meta.id())) {
            // The log already contains the snapshot's last entry. Installing the snapshot would
            // only discard the entries after it.
            log.commitTo(meta.index());
            acknowledge(message.from(), log.commit());
        } else {
            raft.restore(meta);
            acknowledge(message.from(), log.lastIndex());
        }
    }

    @Override
    public void answer(Answer message) {
        if (message instanceof ReadIndexResponse response && response.context().isLong()) {
            raft.output().answer(new ReadState(response.index(), response.context().toLong()));
        }
    }

    @Override
    public void timeoutNow() {
        raft.elector().campaignForTransfer();
    }

    @Override
    public Outcome propose(List<Proposal> proposals, long from) {
        long lead = raft.lead();
        if (lead == 0 || lead == from) {
            return new Dropped(Outcome.Reason.NO_LEADER);
        }
        raft.output().send(new Propose(lead, from, proposals));
        return new Forwarded(lead);
    }

    @Override
    public Outcome proposeCommands(List<? extends Payload> payloads) {
        List<Proposal> proposals = new ArrayList<>(payloads.size());
        for (Payload payload : payloads) {
            proposals.add(Proposal.normal(payload));
        }
        return propose(proposals, raft.id());
    }

    @Override
    public boolean readIndex(long from, Context context) {
        long lead = raft.lead();
        if (lead == 0 || lead == from) {
            return false;
        }
        raft.output().send(new ReadIndex(lead, from, context));
        return true;
    }

    private void acknowledge(long to, long index) {
        acknowledged = index;
        raft.output().sendAfterPersist(AppendResponse.accept(to, raft.id(), raft.term(), index));
    }
}
