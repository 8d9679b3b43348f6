package kv.member.consensus.command;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.RequestHeader;
import kv.api.service.CallContext;
import kv.api.spi.authentication.Identity;
import kv.api.text.TextFileReader;
import kv.member.call.CallerIdentifier;
import kv.member.loop.Clock;
import kv.raft.model.ConfChange;

/// Passes the commands that [WriteAdmission] admits to consensus. Any thread.
public final class Proposer {

    /// A write waits for its preparation for at most its time divided by this.
    private static final int PREPARATION_DIVISOR = 3;

    private final RequestIds ids;
    private final ProposalRegistry registry;
    private final Consumer<PendingProposal> raft;
    private final Clock clock;
    private final CallerIdentifier callers;
    private final Limits limits;

    /// Limits and timeout of proposals.
    ///
    /// @param backlog returns the number of entries that are committed and not yet applied
    /// @param applyWaitNs returns how long these entries will take; 0 if that is not measured
    /// @param maxRequestBytes maximum size of a client's command. Commands of the member itself
    ///     have no limit, because a checkpoint of many leases may be larger
    /// @param timeoutNs time from the request until `etcdserver: request timed out`
    /// @param check keeps entries out of the log that another member would misread
    public record Limits(LongSupplier backlog, LongSupplier applyWaitNs, int maxRequestBytes,
            long timeoutNs, ProposalCheck check) {
    }

    /// @param callers identifies the user, whose name is stored in the command's header
    /// @param raft receives the proposals, after they were added to the registry
    public Proposer(
            RequestIds ids,
            ProposalRegistry registry,
            Consumer<PendingProposal> raft,
            Clock clock,
            CallerIdentifier callers,
            Limits limits) {
        this.ids = ids;
        this.registry = registry;
        this.raft = raft;
        this.clock = clock;
        this.callers = callers;
        this.limits = limits;
    }

    /// Proposes a client's command.
    ///
    /// @param call the client's call; its loop runs the callback
    /// @throws KvException if the command is too large, another member would misread it, or this
    ///     member is overloaded
    public void propose(CallContext call, InternalRaftRequest.Builder command,
            PendingProposal.Waiter waiter) {
        raft.accept(admit(call, command, waiter));
    }

    /// Admits a client's command now, and proposes it when a preparation has ended or has taken too
    /// long. The request's timeout runs meanwhile.
    ///
    /// @param prepare completes its argument when it is done, unless the wait has ended before
    /// @throws KvException as [#propose] does; the preparation has then not begun
    public void proposePrepared(CallContext call, InternalRaftRequest.Builder command,
            PendingProposal.Waiter waiter, Consumer<CompletableFuture<Void>> prepare) {
        PendingProposal proposal = admit(call, command, waiter);
        var prepared = new CompletableFuture<Void>();
        prepared.thenRun(() -> raft.accept(proposal));
        long waitNs = proposal.timeoutNs() / PREPARATION_DIVISOR;
        clock.after(TimeUnit.NANOSECONDS.toMillis(waitNs), () -> prepared.complete(null));
        prepare.accept(prepared);
    }

    private PendingProposal admit(CallContext call, InternalRaftRequest.Builder command,
            PendingProposal.Waiter waiter) {
        WritePriority priority = WritePriority.of(call, command);
        long nowNs = clock.nowNs();
        requireAdmitted(registry.admission().checkArrival(priority, limits.backlog().getAsLong(),
                limits.applyWaitNs().getAsLong(),
                PendingProposal.timeLeftNs(call, nowNs + limits.timeoutNs(), nowNs)));
        long id = ids.next();
        CommandPayload payload = encode(id, callers.identify(call), command);
        if (payload.sizeBytes() > limits.maxRequestBytes()) {
            throw new KvException(ErrorCode.REQUEST_TOO_LARGE);
        }
        PendingProposal proposal = enter(id, payload, priority, 0, call.loop(), waiter);
        proposal.madeBy(call, priority);
        return proposal;
    }

    private static void requireAdmitted(Optional<WriteAdmission.Reason> refusal) {
        if (refusal.isPresent()) {
            throw new KvException(ErrorCode.TOO_MANY_REQUESTS);
        }
    }

    /// Proposes a command of the member itself, which may use the reserved memory.
    ///
    /// @throws KvException if even the memory reserved for such commands is in use
    public void proposeInternal(Executor loop, InternalRaftRequest.Builder command,
            PendingProposal.Waiter waiter) {
        proposeAsLeader(0, loop, command, waiter);
    }

    /// Proposes a command that only the leader of a term may propose, such as a lease revocation.
    /// It is refused with `leader changed` if this member no longer leads in that term.
    ///
    /// @param term the only term in which the command is valid; 0 for any term
    /// @return the request id
    /// @throws KvException if even the memory reserved for such commands is in use
    public long proposeAsLeader(long term, Executor loop, InternalRaftRequest.Builder command,
            PendingProposal.Waiter waiter) {
        long id = ids.next();
        CommandPayload payload = encode(id, callers.memberIdentity(), command);
        raft.accept(enter(id, payload, WritePriority.MEMBER, term, loop, waiter));
        return id;
    }

    /// Proposes a client's change of membership. It may use the reserved memory.
    ///
    /// @param content creates the log entry's content for a request id
    /// @throws KvException if even the memory reserved for such commands is in use
    public void proposeChange(CallContext call, ConfChange change,
            LongFunction<byte[]> content, PendingProposal.Waiter waiter) {
        long id = ids.next();
        CommandPayload payload = CommandPayload.ofChange(content.apply(id), change);
        PendingProposal proposal = enter(id, payload, WritePriority.MEMBER, 0, call.loop(), waiter);
        proposal.madeBy(call, WritePriority.MEMBER);
        raft.accept(proposal);
    }

    /// The check that all commands pass, for callers of [#proposeChange].
    public ProposalCheck check() {
        return limits.check();
    }

    /// A proposer without the [#check()], for a caller that has its own rule for its command.
    public Proposer withoutCheck() {
        return new Proposer(ids, registry, raft, clock, callers, new Limits(limits.backlog(),
                limits.applyWaitNs(), limits.maxRequestBytes(), limits.timeoutNs(),
                ProposalCheck.NONE));
    }

    /// Generates an id for a lease whose client leaves the choice to the server.
    public long nextLeaseId() {
        return ids.nextLease();
    }

    private CommandPayload encode(
            long id, Identity caller, InternalRaftRequest.Builder command) {
        if (!caller.user().isEmpty() && TextFileReader.hasInvalidBytes(caller.user())) {
            // The other members would decode another name, which may be that of a user.
            throw new KvException(ErrorCode.PERMISSION_DENIED);
        }
        command.setHeader(RequestHeader.newBuilder().setID(id)
                .setUsername(caller.user()).setAuthRevision(caller.authRevision()));
        limits.check().admit(command);
        return CommandPayload.of(command.build());
    }

    private PendingProposal enter(long id, CommandPayload payload, WritePriority priority,
            long term, Executor loop, PendingProposal.Waiter waiter) {
        requireAdmitted(registry.admission().reserve(priority, payload.sizeBytes()));
        long nowNs = clock.nowNs();
        PendingProposal proposal =
                new PendingProposal(id, payload, nowNs, nowNs + limits.timeoutNs(), loop, waiter);
        proposal.bindTo(term);
        registry.add(proposal);
        return proposal;
    }
}
