package kv.raft.core;

import java.util.Optional;
import kv.raft.model.EntryId;
import kv.raft.model.Message.Answer;
import kv.raft.model.Message.PreVote;
import kv.raft.model.Message.PreVoteResponse;
import kv.raft.model.NodeIds;
import kv.raft.model.SoftState.RoleKind;
import kv.raft.quorum.VoteTally;

/// A pre-candidate asks the voters whether it would win an election, without changing its term or
/// vote, so that a hopeless campaign does not depose a leader (thesis §9.6). Confined to the raft
/// thread.
///
/// Unlike etcd's, it repeats its request, and still counts the votes of its term if it was a
/// candidate: see "Elections and transfers" in `docs/internals/consensus.md`.
final class PreCandidate implements Campaigner {

    private static final int MAX_REPEATS = 2;

    private final Raft raft;
    private final VoteTally tally = new VoteTally();
    private final Optional<Candidate> candidacy;
    private int repeats;

    PreCandidate(Raft raft, Optional<Candidate> candidacy) {
        this.raft = raft;
        this.candidacy = candidacy;
    }

    /// Sends the pre-vote request to every voter.
    void ask() {
        askSilent();
        count(raft.id(), true);
    }

    private void askSilent() {
        NodeIds voters = raft.voters().ids();
        EntryId last = raft.log().lastId();
        for (int i = 0; i < voters.size(); i++) {
            long id = voters.get(i);
            boolean answered = tally.hasGranted(id) || tally.hasRejected(id);
            if (id != raft.id() && !answered) {
                raft.output().send(new PreVote(id, raft.id(), raft.term() + 1, last));
            }
        }
    }

    @Override
    public void tick() {
        if (raft.timer().hasExpired()) {
            raft.elector().campaignOnTimeout();
        } else if (repeats < MAX_REPEATS) {
            repeats++;
            askSilent();
        }
    }

    @Override
    public RoleKind kind() {
        return RoleKind.PRE_CANDIDATE;
    }

    @Override
    public Raft raft() {
        return raft;
    }

    @Override
    public void answer(Answer message) {
        if (message instanceof PreVoteResponse response && answersCurrentRequest(response)) {
            count(response.from(), !response.rejected());
        } else {
            candidacy.ifPresent(candidate -> candidate.answer(message));
        }
    }

    @Override
    public void persisted() {
        candidacy.ifPresent(Candidate::persisted);
    }

    @Override
    public Optional<Candidate> candidacy() {
        return candidacy;
    }

    /// A granted pre-vote carries the requested term. One with another term belongs to an older
    /// request.
    private boolean answersCurrentRequest(PreVoteResponse response) {
        return response.rejected() || response.term() == raft.term() + 1;
    }

    private void count(long id, boolean grants) {
        tally.record(id, grants);
        switch (raft.voters().voteResult(tally)) {
            case WON -> raft.becomeCandidate(false);
            case LOST -> raft.becomeFollower(raft.term());
            case PENDING -> { }
        }
    }
}
