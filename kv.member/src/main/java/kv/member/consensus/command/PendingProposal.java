package kv.member.consensus.command;

import com.google.protobuf.MessageLite;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import kv.api.KvException;
import kv.api.service.CallContext;
import kv.member.call.TrackedCall;
import kv.member.call.audit.LeaseKeys;
import kv.member.call.traffic.CallStage;
import kv.raft.model.ConfChange;
import kv.store.range.ReadBudget;

/// A command and the callback for its result. Exactly one party completes it: kvd-apply, the
/// timeout, or the shutdown. That party
///
/// 1. claims it with [#claim()],
/// 2. sets the result with [#succeed] or [#refuse],
/// 3. runs the proposal on its [#loop()], which calls the callback.
public final class PendingProposal implements Runnable {

    private final long id;
    private final CommandPayload payload;
    private Lifetime lifetime;
    private final Executor loop;
    private final Waiter waiter;
    private final AtomicBoolean answered = new AtomicBoolean();
    private WritePriority priority = WritePriority.MEMBER;
    private long leaderTerm;
    private Handing handing = Handing.NONE;
    /// The response, or a [KvException].
    private Object result;
    /// Null unless a client waits.
    private TrackedCall call;
    /// Null unless the command was applied.
    private ApplyTurnTimes turn;

    private record Lifetime(long startNs, long deadlineNs, long lostNs) {
    }

    private record Handing(long term, boolean repeatable) {

        static final Handing NONE = new Handing(0, false);
    }

    /// @param id the request id in the command's header
    /// @param startNs the time when the request arrived, from [kv.member.loop.Clock#nowNs]
    /// @param deadlineNs the time when the proposal times out, from the same clock
    /// @param loop runs the callback
    /// @param waiter the callback
    public PendingProposal(
            long id,
            CommandPayload payload,
            long startNs,
            long deadlineNs,
            Executor loop,
            Waiter waiter) {
        this.id = id;
        this.payload = payload;
        this.lifetime = new Lifetime(startNs, deadlineNs, deadlineNs);
        this.loop = loop;
        this.waiter = waiter;
    }

    /// Names the call that waits for the proposal, and adds the proposal's time to it. Called
    /// before the proposal is passed on.
    public void madeBy(CallContext client, WritePriority classified) {
        call = TrackedCall.of(client);
        priority = classified;
        call.stages().enter(CallStage.CONSENSUS, startNs());
    }

    /// Whether a call waits for the proposal; false for a command of the member itself.
    public boolean hasCaller() {
        return call != null;
    }

    /// See [TrackedCall#isPromptCleanUp()].
    public boolean isPromptCleanUp() {
        return call != null && call.isPromptCleanUp();
    }

    /// Whether the proposal is under way, and the member needs its result in order to undo it.
    public boolean awaitsUndo() {
        return handedTerm() != 0 && call != null && call.awaitsUndo();
    }

    /// The address of the client; null for a command of the member itself.
    public String client() {
        return call == null ? null : call.peer();
    }

    /// The time until the deadline of the client's call or of the proposal, whichever is earlier;
    /// [Long#MAX_VALUE] for a command of the member itself.
    public long timeLeftNs(long nowNs) {
        return call == null ? Long.MAX_VALUE : timeLeftNs(call, deadlineNs(), nowNs);
    }

    static long timeLeftNs(CallContext call, long deadlineNs, long nowNs) {
        return Math.min(deadlineNs - nowNs,
                call.deadlineNs() == Long.MAX_VALUE ? Long.MAX_VALUE : call.deadlineNs() - nowNs);
    }

    /// The time that was left at the arrival; see [#timeLeftNs(long)].
    public long timeoutNs() {
        return timeLeftNs(startNs());
    }

    /// Called on kvd-raft when a large proposal starts. Its wait does not count towards a loss.
    public void onWindowEntered(long nowNs) {
        lifetime = new Lifetime(startNs(), deadlineNs(), deadlineNs() + nowNs - startNs());
    }

    /// Whether the proposal has been under way for a whole request timeout. Called on kvd-raft.
    public boolean isPresumedLost(long nowNs) {
        return lifetime.lostNs() - nowNs <= 0;
    }

    WritePriority priority() {
        return priority;
    }

    /// See [Waiter#visitedKeyCount].
    public long visitedKeyCount() {
        return waiter.visitedKeyCount();
    }

    /// Whether the client has cancelled its call.
    public boolean cancelled() {
        return call != null && call.cancelled();
    }

    /// The change of membership; null for a command.
    public ConfChange change() {
        return payload.change();
    }

    /// Makes the proposal valid only while this member leads in the given term. Called before the
    /// proposal is passed on.
    public void bindTo(long term) {
        leaderTerm = term;
    }

    /// The only term in which the proposal is valid, 0 for any.
    public long leaderTerm() {
        return leaderTerm;
    }

    /// Records the term in which the raft core has accepted the proposal. Called on kvd-raft.
    ///
    /// @param term 0 if the proposal waits for a leader again
    /// @param repeatable whether it can become an entry of this term only, which this member would
    ///     apply itself
    public void handOver(long term, boolean repeatable) {
        handing = new Handing(term, repeatable);
    }

    /// Whether the proposal is made again if it has no result when an entry of a later term than
    /// [#handedTerm()] is applied. It must then be certainly lost, and a client must wait for it;
    /// see `docs/internals/consensus.md`. Called on kvd-raft.
    public boolean repeatable() {
        return handing.repeatable() && call != null && !call.isPromptCleanUp() && !answered();
    }

    /// The term in which the raft core has accepted the proposal, 0 while it waits for a leader.
    /// Called on kvd-raft.
    public long handedTerm() {
        return handing.term();
    }

    /// The request id in the command's header.
    public long id() {
        return id;
    }

    /// The content of the log entry.
    public CommandPayload payload() {
        return payload;
    }

    /// The time when the request arrived.
    public long startNs() {
        return lifetime.startNs();
    }

    /// The time when the proposal times out.
    public long deadlineNs() {
        return lifetime.deadlineNs();
    }

    /// The event loop that runs the callback.
    public Executor loop() {
        return loop;
    }

    /// See [Waiter#responseBudget].
    public ReadBudget responseBudget() {
        return waiter.responseBudget();
    }

    /// Notes the turn that applies the command. Called on kvd-apply.
    public void appliedIn(ApplyTurnTimes current) {
        turn = current;
    }

    /// See [Waiter#revoking].
    public void revoking(LeaseKeys keys) {
        waiter.revoking(keys);
    }

    /// Sets the result of an applied command.
    public void succeed(Object outcome) {
        result = outcome;
    }

    /// Sets the error of an applied command whose response is too large. For the audit it has
    /// succeeded.
    public void succeedUnsent(MessageLite response, KvException reason) {
        if (call != null) {
            call.auditSuccess(response);
        }
        result = reason;
    }

    /// Sets the error of a refused command.
    public void refuse(KvException reason) {
        result = reason;
    }

    @Override
    public void run() {
        if (turn != null && call != null) {
            turn.addTo(call.stages());
        }
        if (result instanceof KvException refusal) {
            waiter.refused(refusal);
        } else {
            waiter.applied(result);
        }
    }

    /// Claims the right to complete the proposal.
    ///
    /// @return true for the first caller only
    public boolean claim() {
        return answered.compareAndSet(false, true);
    }

    /// Whether the proposal has been claimed.
    public boolean answered() {
        return answered.get();
    }

    /// The callback for the result. It runs on the proposal's event loop.
    public interface Waiter {

        /// Ignores the result.
        Waiter NONE = new Waiter() {
            @Override
            public void applied(Object result) {
                // the result is not needed
            }

            @Override
            public void refused(KvException refusal) {
                // the result is not needed
            }
        };

        /// The memory that was reserved for the rows of the response; null if it has none.
        default ReadBudget responseBudget() {
            return null;
        }

        /// An estimate of how many keys the ranges of the command visit when it is applied.
        default long visitedKeyCount() {
            return 0;
        }

        /// Called on kvd-apply just before a command revokes a lease.
        default void revoking(LeaseKeys keys) {
            // only the audit needs them
        }

        /// Called when the command has been applied.
        ///
        /// @param result the response, whose type depends on the command, see `CommandKind`
        void applied(Object result);

        /// Called when the command was refused, or when its outcome is unknown after a timeout or a
        /// change of the leader.
        void refused(KvException refusal);
    }
}
