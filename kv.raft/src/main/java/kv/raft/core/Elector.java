package kv.raft.core;

import kv.raft.model.Message.PreVote;
import kv.raft.model.Message.PreVoteResponse;
import kv.raft.model.Message.Vote;
import kv.raft.model.Message.VoteResponse;
import kv.raft.model.SoftState.RoleKind;

/// Decides when a member campaigns, and how it responds to candidates, in every role (Raft §5.2,
/// §5.4.1; thesis §4.2.3, §9.6). Confined to the raft thread.
///
/// It campaigns only as a voter, or to tell the others that it was removed. It never campaigns
/// while a committed change of membership is not applied, because it would count votes by an
/// outdated membership.
///
/// Learners also respond to candidates: a learner may have been promoted without knowing it yet.
/// The candidate has the newer membership and decides whether the vote counts.
final class Elector {

    private final Raft raft;
    private boolean campaignsOnceApplied;
    private boolean leaving;

    Elector(Raft raft) {
        this.raft = raft;
    }

    /// Campaigns now, or as soon as all committed entries are applied.
    void campaign() {
        campaignsOnceApplied = raft.log().applied() < raft.log().commit();
        if (!campaignsOnceApplied && isElectable()) {
            seekElection();
        }
    }

    /// Called when more log entries have been applied. Starts a campaign that had to wait for them,
    /// unless a leader has appeared.
    void applied() {
        campaignsOnceApplied &= raft.lead() == 0;
        if (campaignsOnceApplied) {
            campaign();
        }
    }

    /// Campaigns if the election timeout has passed without a message from a leader.
    void campaignOnTimeout() {
        if (raft.timer().hasExpired() && isElectable()) {
            raft.timer().restart();
            campaignIfAble();
        }
    }

    /// Campaigns now or not at all.
    void campaignIfAble() {
        if (isElectable() && !raft.log().hasUnappliedConfChange()) {
            seekElection();
        }
    }

    /// Campaigns at the request of the leader. Needs no pre-vote, and followers do not ignore it
    /// although their leader is alive.
    void campaignForTransfer() {
        if (isElectable() && !raft.log().hasUnappliedConfChange()) {
            raft.becomeCandidate(true);
        }
    }

    private void seekElection() {
        if (raft.config().election().preVote()) {
            raft.becomePreCandidate();
        } else {
            raft.becomeCandidate(false);
        }
    }

    /// Called when this member was removed. A follower learned that from its leader, so the other
    /// members know it too.
    void leave() {
        leaving = raft.lead() == 0 || raft.lead() == raft.id();
    }

    /// Called when a quorum of the other members knows that this one was removed.
    void removalKnown() {
        leaving = false;
    }

    boolean isLeaving() {
        return leaving;
    }

    /// Whether this member may lead. It must be a voter, or a removed member whose removal may be
    /// unknown to the others: they may be unable to elect a leader without it, see [Leader]. A
    /// member whose log is being replaced by a snapshot may not lead.
    private boolean isElectable() {
        return (raft.voters().contains(raft.id()) || leaving)
                && !raft.log().hasPendingSnapshot();
    }

    /// Grants the vote of this term once, and only to a candidate whose log is at least as up to
    /// date.
    void answer(Vote request) {
        if (mayVoteFor(request.from()) && raft.log().isUpToDate(request.last())) {
            raft.giveVote(request.from());
            raft.output().sendAfterPersist(
                    new VoteResponse(request.from(), raft.id(), raft.term(), false));
        } else {
            raft.sendOnceTermIsDurable(
                    new VoteResponse(request.from(), raft.id(), raft.term(), true));
        }
    }

    /// Tells a pre-candidate whether it would get the vote. This does not use up the vote.
    ///
    /// While a slow sync has extended the timeout, an election is under way that the next term
    /// would only spoil.
    void answer(PreVote request) {
        boolean newer = Long.compareUnsigned(request.term(), raft.term()) > 0;
        if (newer && (hasActiveLeader() || raft.timer().isExtended())) {
            return;
        }
        boolean open = newer || request.term() == raft.term() && mayVoteFor(request.from());
        boolean granted = open && raft.log().isUpToDate(request.last());
        raft.sendOnceTermIsDurable(new PreVoteResponse(
                request.from(), raft.id(), granted ? request.term() : raft.term(), !granted));
        // Two pre-candidates that grant each other's requests would split the votes.
        if (granted && raft.softState().role() == RoleKind.PRE_CANDIDATE
                && Long.compareUnsigned(request.from(), raft.id()) < 0) {
            raft.becomeFollower(raft.term());
        }
    }

    private boolean mayVoteFor(long candidate) {
        return raft.vote() == candidate || raft.vote() == 0 && raft.lead() == 0;
    }

    /// Whether to ignore a candidate because this member has heard from its leader recently: the
    /// candidate's higher term would only depose a working leader. Elections that the leader
    /// requested itself are never ignored.
    boolean isDisturbedBy(Vote request) {
        return !request.transfer() && hasActiveLeader();
    }

    private boolean hasActiveLeader() {
        return raft.config().election().checkQuorum()
                && raft.lead() != 0 && !raft.timer().hasPassedBase();
    }
}
