package kv.member.service;

import java.util.concurrent.Executor;
import kv.api.KvException;
import kv.api.service.CallContext;
import kv.member.apply.ApplyLoop;
import kv.member.command.FollowedCall;
import kv.member.command.Stage;
import kv.member.consensus.RaftLoop;
import kv.member.consensus.ReadRequest;
import kv.member.loop.Clock;

/// Makes reads linearizable: a read runs when the published view contains everything that was
/// acknowledged before the read arrived (Raft thesis, section 6.4). Any thread.
public final class Reads {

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
    public void linearizable(CallContext call, Runnable read, Refusal refusal) {
        long nowNs = clock.nowNs();
        if (call instanceof FollowedCall followed) {
            followed.stages().enter(Stage.CONSENSUS, nowNs);
        }
        Waiting waiting = new Waiting(call, nowNs + timeoutNs, read, refusal);
        if (raft.state().alone(nowNs)) {
            // The raft loop would say the same, but its thread may be in a sync of the log.
            apply.confirmed(raft.commitIndex(), waiting);
        } else {
            raft.read(waiting);
        }
    }

    /// Receives the error of a read that cannot be served.
    @FunctionalInterface
    public interface Refusal {

        /// Called when the read has failed or timed out.
        void refuse(KvException reason);
    }

    private record Waiting(CallContext call, long deadlineNs, Runnable read, Refusal refusal)
            implements ReadRequest {

        @Override
        public Executor loop() {
            return call.loop();
        }

        @Override
        public void run() {
            Stage.READ.enter(call);
            read.run();
        }

        @Override
        public void refuse(KvException reason) {
            refusal.refuse(reason);
        }
    }
}
