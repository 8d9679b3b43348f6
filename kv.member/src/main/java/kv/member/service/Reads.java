package kv.member.service;

import com.google.protobuf.MessageLite;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.service.CallContext;
import kv.api.spi.memory.MemoryBudget;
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
    private final MemoryBudget waitingRequests;

    /// @param timeoutNs time limit for a read in nanoseconds
    /// @param maxRequestsBytes the memory that the protocols have for all requests
    public Reads(
            RaftLoop raft, ApplyLoop apply, Clock clock, long timeoutNs, long maxRequestsBytes) {
        this.raft = raft;
        this.apply = apply;
        this.clock = clock;
        this.timeoutNs = timeoutNs;
        this.waitingRequests = new MemoryBudget(maxRequestsBytes);
    }

    /// Runs `read` on the call's event loop when the view is recent enough.
    @Override
    public void linearizable(CallContext call, Runnable read, Consumer<KvException> refuse) {
        MessageLite request = TrackedCall.of(call).request();
        linearizable(call, request == null ? 0 : request.getSerializedSize(), read, refuse);
    }

    /// The same for a stream, whose call does not know its request.
    ///
    /// A protocol stops counting a request when its client leaves, but the read waits on. So large
    /// requests are counted here again. Only those of departed clients can exceed the limit.
    void linearizable(
            CallContext call, int requestBytes, Runnable read, Consumer<KvException> refuse) {
        if (requestBytes <= MemoryBudget.FREE_BYTES) {
            await(call, read, refuse);
        } else if (waitingRequests.overdrawn()) {
            refuse.accept(new KvException(ErrorCode.TOO_MANY_REQUESTS));
        } else {
            waitingRequests.take(requestBytes);
            await(call, () -> {
                waitingRequests.release(requestBytes);
                read.run();
            }, refusal -> {
                waitingRequests.release(requestBytes);
                refuse.accept(refusal);
            });
        }
    }

    private void await(CallContext call, Runnable read, Consumer<KvException> refuse) {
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
            if (call.cancelled()) {
                refuse(new KvException(ErrorCode.CANCELED));
                return;
            }
            TrackedCall.of(call).stages().enter(CallStage.READ);
            read.run();
        }

        @Override
        public void refuse(KvException reason) {
            refusal.accept(reason);
        }
    }
}
