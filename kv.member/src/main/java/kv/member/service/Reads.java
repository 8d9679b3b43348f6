package kv.member.service;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.api.service.CallContext;
import kv.member.call.CallAuthorizer;
import kv.member.call.InternalCall;
import kv.member.call.TrackedCall;
import kv.member.call.traffic.CallStage;
import kv.member.consensus.RaftLoop;
import kv.member.consensus.ReadRequest;
import kv.member.consensus.apply.ApplyLoop;
import kv.member.loop.Clock;

/// Makes reads linearizable: a read runs when the published view contains everything that was
/// acknowledged before the read arrived (Raft thesis, section 6.4). Any thread.
public final class Reads implements CallAuthorizer.Linearizer {

    private final RaftLoop raft;
    private final ApplyLoop apply;
    private final Clock clock;
    private final long timeoutNs;

    /// @param timeoutNs time limit for a read in nanoseconds
    public Reads(RaftLoop raft, ApplyLoop apply, Clock clock, long timeoutNs) {
        this.raft = raft;
        this.apply = apply;
        this.clock = clock;
        this.timeoutNs = timeoutNs;
    }

    /// Runs `read` on the call's event loop when the view is recent enough.
    @Override
    public void linearizable(CallContext call, Runnable read, Consumer<KvException> refuse) {
        long nowNs = clock.nowNs();
        TrackedCall.of(call).stages().enter(CallStage.CONSENSUS, nowNs);
        Waiting waiting = new Waiting(call, nowNs + timeoutNs, read, refuse);
        if (raft.state().alone(nowNs)) {
            // The raft loop would say the same, but its thread may be in a sync of the log.
            apply.confirmed(raft.commitIndex(), waiting);
        } else {
            raft.read(waiting);
        }
    }

    /// Runs `task` when the leadership is confirmed, as for a read, but without waiting for apply.
    /// The only voter needs no confirmation, however long its raft loop is held.
    ///
    /// @param task must be short, because it may run on kvd-raft; so must `refuse`
    public void confirmed(Runnable task, Consumer<KvException> refuse) {
        if (raft.state().alone()) {
            task.run();
        } else {
            raft.read(new Confirmation(clock.nowNs() + timeoutNs, task, refuse));
        }
    }

    /// Completes when the view has all that was acknowledged before. For the member's own tasks.
    public CompletableFuture<Void> catchUp() {
        var current = new CompletableFuture<Void>();
        linearizable(new InternalCall(), () -> current.complete(null),
                current::completeExceptionally);
        return current;
    }

    private record Confirmation(long deadlineNs, Runnable task, Consumer<KvException> refusal)
            implements ReadRequest {

        @Override
        public Executor loop() {
            return Runnable::run;
        }

        @Override
        public boolean needsView() {
            return false;
        }

        @Override
        public void run() {
            task.run();
        }

        @Override
        public void refuse(KvException reason) {
            refusal.accept(reason);
        }
    }

    private record Waiting(CallContext call, long deadlineNs, Runnable read,
            Consumer<KvException> refusal) implements ReadRequest {

        @Override
        public Executor loop() {
            return call.loop();
        }

        @Override
        public void run() {
            TrackedCall.of(call).stages().enter(CallStage.READ);
            read.run();
        }

        @Override
        public void refuse(KvException reason) {
            refusal.accept(reason);
        }
    }
}
