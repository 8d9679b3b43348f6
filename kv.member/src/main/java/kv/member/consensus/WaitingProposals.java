package kv.member.consensus;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.ProposalRegistry;

/// Decides when proposals without a result fail, or are made again. Confined to kvd-raft. See "Lost
/// writes are proposed again" in `docs/internals/consensus.md`.
///
/// 1. A proposal fails at its deadline. If it has started late, it may still be under way, so it
///    stays in the registry until it is applied or presumed lost.
/// 2. When an entry of a later term is applied, a [repeatable][PendingProposal#repeatable()]
///    proposal is made again. Any other one fails shortly after that.
/// 3. A proposal that its client has given up fails instead of entering the Raft core. If it has
///    entered, and [is to be undone][PendingProposal#awaitsUndo()], its deadline is much later.
final class WaitingProposals {

    /// Number of ticks to wait longer, in case the old leader has passed a proposal without a term
    /// on to the new one.
    private static final int GRACE_TICKS = 5;
    /// How long beyond its deadline a write is awaited in order to be undone. One that was lost on
    /// its way to a leader that stays has no other end.
    private static final long UNDO_WAIT_NS = TimeUnit.MINUTES.toNanos(5);

    private final ProposalRegistry registry;
    private final LongFunction<ErrorCode> timeout;
    private final Consumer<PendingProposal> failed;
    private long settledTerm;
    private int ticksLeft;

    /// @param timeout returns the error for a proposal that has timed out, given the time when it
    ///     was made
    /// @param failed receives each failed proposal
    WaitingProposals(ProposalRegistry registry, LongFunction<ErrorCode> timeout,
            Consumer<PendingProposal> failed) {
        this.registry = registry;
        this.timeout = timeout;
        this.failed = failed;
    }

    /// Removes a proposal from the registry. Returns false if it already had a result. Any thread.
    boolean take(PendingProposal proposal) {
        return registry.take(proposal.id()) != null;
    }

    private void fail(PendingProposal proposal, KvException reason) {
        if (take(proposal)) {
            report(proposal, reason);
        }
    }

    private void report(PendingProposal proposal, KvException reason) {
        proposal.refuse(reason);
        failed.accept(proposal);
    }

    /// Called when an entry of this term has been applied.
    ///
    /// @return the proposals that are certainly lost, oldest first; they wait for a leader again
    List<PendingProposal> applied(long term) {
        if (term <= settledTerm) {
            return List.of();
        }
        settledTerm = term;
        ticksLeft = GRACE_TICKS;
        List<PendingProposal> lost = ofEarlierTerms();
        lost.removeIf(proposal -> !proposal.repeatable());
        lost.sort(Comparator.comparingLong(PendingProposal::startNs));
        lost.forEach(proposal -> proposal.handOver(0, false));
        return lost;
    }

    /// Called when a snapshot has taken the place of entries, which may have been those of any
    /// proposal that is under way. A client's may still get its result from a later entry. The
    /// member's own fail at once, because their callers try again: a starting member would else
    /// wait for the timeout of its announcement.
    void skipped() {
        registry.forEach(proposal -> {
            proposal.handOver(proposal.handedTerm(), false);
            if (proposal.handedTerm() != 0 && !proposal.hasCaller()) {
                fail(proposal, new KvException(ErrorCode.TIMEOUT));
            }
        });
    }

    /// Whether the first entry of the given term is not yet applied.
    boolean awaitsApply(long term) {
        return settledTerm < term;
    }

    /// Fails the proposals that have timed out or are probably lost. Called for each tick.
    /// Those that are bound to a leader's term end with it instead: a series of long entries could
    /// make each attempt time out before its turn.
    void tick(long nowNs) {
        registry.forEach(proposal -> {
            long overdueNs = nowNs - proposal.deadlineNs();
            if (proposal.leaderTerm() != 0 || overdueNs < 0
                    || overdueNs < UNDO_WAIT_NS && proposal.awaitsUndo()) {
                return;
            }
            if (proposal.handedTerm() == 0 || proposal.isPresumedLost(nowNs)) {
                fail(proposal, late(proposal));
            } else if (proposal.claim()) {
                report(proposal, late(proposal));
            }
        });
        if (ticksLeft > 0) {
            ticksLeft--;
            if (ticksLeft == 0) {
                ofEarlierTerms().forEach(proposal ->
                        fail(proposal, new KvException(ErrorCode.TIMEOUT_DUE_TO_LEADER_FAIL)));
            }
        }
    }

    /// Fails the prompt clean-ups, because the leader cannot be reached. etcd loses them then, so
    /// they must not arrive later. See "Locks and elections" in `docs/internals/consensus.md`.
    void failCleanUps() {
        registry.forEach(proposal -> {
            if (proposal.isPromptCleanUp()) {
                fail(proposal, new KvException(ErrorCode.TIMEOUT));
            }
        });
    }

    /// Fails a proposal if its client has cancelled it, or its deadline has passed.
    ///
    /// @return whether the proposal has a result now
    boolean failIfGivenUp(PendingProposal proposal, long nowNs) {
        if (proposal.timeLeftNs(nowNs) <= 0) {
            fail(proposal, late(proposal));
        } else if (proposal.cancelled()) {
            fail(proposal, new KvException(ErrorCode.CANCELED));
        }
        return proposal.answered();
    }

    /// Chooses the error. A proposal that waits for a leader certainly has no effect, so it gets
    /// another error than the others.
    private KvException late(PendingProposal proposal) {
        return proposal.handedTerm() == 0
                ? new KvException(StatusCode.DEADLINE_EXCEEDED, "context deadline exceeded")
                : new KvException(timeout.apply(proposal.startNs()));
    }

    private List<PendingProposal> ofEarlierTerms() {
        List<PendingProposal> found = new ArrayList<>();
        registry.forEach(proposal -> {
            if (proposal.handedTerm() != 0 && proposal.handedTerm() < settledTerm) {
                found.add(proposal);
            }
        });
        return found;
    }
}
