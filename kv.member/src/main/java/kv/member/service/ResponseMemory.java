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
import kv.member.call.traffic.Stage;
import kv.store.range.ReadBudget;

/// Lets calls wait for the memory of their responses. A call that waits holds no thread, no state
/// and no rows. Any thread.
public final class ResponseMemory {

    /// One part of a response gets at most the free memory divided by this, to leave headroom for
    /// other clients.
    private static final int PIECES = 16;
    private static final int SMALLEST_PIECE_BYTES = 16 << 10;
    private static final int FEW_WAITING = 16;

    private final MemoryBudget responses;
    private final ReadPool pool;
    /// The calls that wait for memory. This object's lock guards this field and the next.
    private final Set<Waiting> waiting = new LinkedHashSet<>();
    private int sweepAt = FEW_WAITING;

    /// A call that waits for memory. Not a record, whose `equals` and `hashCode` are slow until
    /// they are compiled: they would first run when the member is overloaded.
    private static final class Waiting {
        private final CallContext call;
        private final ReadBudget budget;
        private final Consumer<KvException> refusal;

        Waiting(CallContext call, ReadBudget budget, Consumer<KvException> refusal) {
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

    /// Whether calls wait for memory, or would have to.
    public boolean scarce() {
        return responses.scarce();
    }

    /// The size that the next part of a response should not exceed.
    int pieceBytes() {
        return Math.clamp((responses.limitBytes() - responses.usedBytes()) / PIECES,
                SMALLEST_PIECE_BYTES, Integer.MAX_VALUE);
    }

    /// Creates the budget of a read that cannot be repeated.
    ReadBudget withoutWaiting() {
        return ReadBudget.of(responses);
    }

    /// Runs a read that charges its rows to a memory budget and sends its response. If memory is
    /// short, the read is repeated later, so it must change nothing before it has charged its rows.
    ///
    /// @param refusal see [ReadPool#run(ReadLane, Runnable, Consumer)]
    public void read(CallContext call, ReadLane lane, Consumer<ReadBudget> read,
            Consumer<KvException> refusal) {
        attempt(waiting(call, refusal), lane, read);
    }

    private Waiting waiting(CallContext call, Consumer<KvException> refusal) {
        ReadBudget budget = ReadBudget.of(responses, call.peer(), call.responseCost());
        return new Waiting(call, budget, refused -> {
            budget.close();
            refusal.accept(refused);
        });
    }

    private void attempt(Waiting call, ReadLane lane, Consumer<ReadBudget> read) {
        TrackedCall.of(call.call).stages().enter(Stage.WAITING);
        pool.run(call.call, lane, () -> {
            TrackedCall.of(call.call).stages().enter(Stage.READ);
            try {
                read.accept(call.budget);
                if (call.budget.mustClose()) {
                    // Release the budget after the task in which the protocol counts the response.
                    call.call.loop().execute(call.budget::close);
                }
            } catch (ReadBudget.Shortage _) {
                await(call, Runnable::run, () -> attempt(call, lane, read));
            }
        }, call.refusal);
    }

    /// Runs a step when there is memory for a response: at once, or later on the call's loop.
    ///
    /// @param step must close the budget when it has sent the response, unless it throws
    /// @param refusal receives a [KvException] of the step
    public void reserve(CallContext call, long sizeBytes, Consumer<ReadBudget> step,
            Consumer<KvException> refusal) {
        Waiting caller = waiting(call, refusal);
        Runnable run = () -> {
            try {
                step.accept(caller.budget);
            } catch (KvException refused) {
                caller.refusal.accept(refused);
            }
        };
        try {
            caller.budget.need(sizeBytes);
        } catch (ReadBudget.Shortage _) {
            await(caller, call.loop(), run);
            return;
        }
        run.run();
    }

    private void await(Waiting call, Executor loop, Runnable next) {
        TrackedCall.of(call.call).stages().enter(Stage.WAITING);
        List<Waiting> cancelled = add(call);
        call.budget.await(loop, () -> {
            remove(call);
            if (call.call.cancelled()) {
                call.cancel();
            } else {
                next.run();
            }
        });
        for (Waiting gone : cancelled) {
            if (gone.budget.cancel()) {
                remove(gone);
                gone.call.loop().execute(gone::cancel);
            }
        }
    }

    /// Adds a waiting call. Whenever the number of waiting calls has doubled, returns the cancelled
    /// ones, whose requests would otherwise stay in memory until they are served.
    private synchronized List<Waiting> add(Waiting call) {
        waiting.add(call);
        if (waiting.size() < sweepAt) {
            sweepAt = Math.min(sweepAt, 2 * waiting.size() + FEW_WAITING);
            return List.of();
        }
        List<Waiting> gone = waiting.stream().filter(one -> one.call.cancelled()).toList();
        sweepAt = 2 * (waiting.size() - gone.size()) + FEW_WAITING;
        return gone;
    }

    private synchronized void remove(Waiting call) {
        waiting.remove(call);
    }
}
