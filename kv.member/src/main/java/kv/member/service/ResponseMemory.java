package kv.member.service;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.service.CallContext;
import kv.api.spi.memory.MemoryBudget;
import kv.member.call.TrackedCall;
import kv.member.call.traffic.CallStage;
import kv.store.range.ReadBudget;

/// Lets calls wait for the memory of their responses. A call that waits holds no thread, no state
/// and no rows. Any thread.
public final class ResponseMemory {

    /// One part of a response gets at most the free memory divided by this, to leave headroom for
    /// other clients.
    private static final int FREE_MEMORY_DIVISOR = 16;
    private static final int MIN_PART_BYTES = 16 << 10;
    private static final int MIN_SWEEP_COUNT = 16;

    private final MemoryBudget responses;
    private final ReadPool pool;
    /// The calls that wait for memory. This object's lock guards this field and the next.
    private final Set<WaitingCall> waiting = new LinkedHashSet<>();
    private int sweepAtCount = MIN_SWEEP_COUNT;

    /// A call that waits for memory. Not a record, whose `equals` and `hashCode` are slow until
    /// they are compiled: they would first run when the member is overloaded.
    private static final class WaitingCall {
        private final CallContext call;
        private final ReadBudget budget;
        private final Consumer<KvException> refusal;

        WaitingCall(CallContext call, ReadBudget budget, Consumer<KvException> refusal) {
            this.call = call;
            this.budget = budget;
            this.refusal = refusal;
        }

        void cancel() {
            refusal.accept(new KvException(ErrorCode.CANCELED));
        }
    }

    ResponseMemory(MemoryBudget responses, ReadPool pool) {
        this.responses = responses;
        this.pool = pool;
    }

    /// Whether a response that is already read may be sent without waiting.
    boolean admits(long sizeBytes) {
        return sizeBytes <= MemoryBudget.FREE_BYTES || !responses.scarce();
    }

    /// The size that the next part of a response should not exceed.
    int maxPartBytes() {
        return Math.clamp((responses.limitBytes() - responses.usedBytes()) / FREE_MEMORY_DIVISOR,
                MIN_PART_BYTES, Integer.MAX_VALUE);
    }

    /// Creates the budget of a read that cannot be repeated.
    ReadBudget nonWaitingBudget() {
        return ReadBudget.of(responses);
    }

    /// Runs a read that charges its rows to a memory budget and sends its response. If memory is
    /// short, the read is repeated later, so it must change nothing before it has charged its rows.
    ///
    /// @param refusal see [ReadPool#run(ReadLane, Runnable, Consumer)]
    public void read(CallContext call, ReadLane lane, Consumer<ReadBudget> read,
            Consumer<KvException> refusal) {
        attempt(newWaitingCall(call, refusal), lane, false, read);
    }

    /// Like [#read], for the next piece of a response.
    void readPiece(CallContext call, ReadLane lane, Consumer<ReadBudget> read,
            Consumer<KvException> refusal) {
        attempt(newWaitingCall(call, refusal), lane, true, read);
    }

    /// Creates the budget of a client's read.
    ReadBudget newBudget(CallContext call) {
        return ReadBudget.of(responses, call.peer(), call.responseCost());
    }

    private WaitingCall newWaitingCall(CallContext call, Consumer<KvException> refusal) {
        ReadBudget budget = newBudget(call);
        return new WaitingCall(call, budget, refused -> {
            budget.close();
            refusal.accept(refused);
        });
    }

    private void attempt(
            WaitingCall call, ReadLane lane, boolean begun, Consumer<ReadBudget> read) {
        TrackedCall.of(call.call).stages().enter(CallStage.WAITING);
        pool.run(call.call, lane, begun, () -> {
            TrackedCall.of(call.call).stages().enter(CallStage.READ);
            try {
                read.accept(call.budget);
                if (call.budget.mustClose()) {
                    // Release the budget after the task in which the protocol counts the response.
                    call.call.loop().execute(call.budget::close);
                }
            } catch (ReadBudget.MustWaitForMemory e) {
                await(call, Runnable::run, () -> attempt(call, lane, true, read));
            }
        }, call.refusal);
    }

    /// Runs a step when there is memory for a response: at once, or later on the call's loop.
    ///
    /// @param step must close the budget when it has sent the response, unless it throws
    /// @param refusal receives a [KvException] of the step
    public void reserve(CallContext call, long sizeBytes, Consumer<ReadBudget> step,
            Consumer<KvException> refusal) {
        WaitingCall caller = newWaitingCall(call, refusal);
        Runnable run = () -> {
            try {
                step.accept(caller.budget);
            } catch (KvException refused) {
                caller.refusal.accept(refused);
            }
        };
        try {
            caller.budget.takeUncapped(sizeBytes);
        } catch (ReadBudget.MustWaitForMemory e) {
            await(caller, call.loop(), run);
            return;
        }
        run.run();
    }

    private void await(WaitingCall call, Executor loop, Runnable next) {
        TrackedCall.of(call.call).stages().enter(CallStage.WAITING);
        List<WaitingCall> cancelled = add(call);
        call.budget.await(loop, () -> {
            remove(call);
            if (call.call.cancelled()) {
                call.cancel();
            } else {
                next.run();
            }
        });
        for (WaitingCall gone : cancelled) {
            if (gone.budget.cancel()) {
                remove(gone);
                gone.call.loop().execute(gone::cancel);
            }
        }
    }

    /// Adds a waiting call. Whenever the number of waiting calls has doubled, returns the cancelled
    /// ones, whose requests would otherwise stay in memory until they are served.
    private synchronized List<WaitingCall> add(WaitingCall call) {
        waiting.add(call);
        if (waiting.size() < sweepAtCount) {
            sweepAtCount = Math.min(sweepAtCount, 2 * waiting.size() + MIN_SWEEP_COUNT);
            return List.of();
        }
        List<WaitingCall> gone = waiting.stream().filter(one -> one.call.cancelled()).toList();
        sweepAtCount = 2 * (waiting.size() - gone.size()) + MIN_SWEEP_COUNT;
        return gone;
    }

    private synchronized void remove(WaitingCall call) {
        waiting.remove(call);
    }
}
