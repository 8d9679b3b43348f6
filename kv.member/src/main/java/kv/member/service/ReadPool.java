package kv.member.service;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.service.CallContext;
import kv.api.spi.memory.MemoryBudget;
import kv.api.spi.storage.StorageException;
import kv.member.call.TrackedCall;
import kv.member.loop.StallCheck;

/// Runs reads that may block or take long outside the event loops, and reports their errors to the
/// caller. Any thread.
public final class ReadPool {

    private final Executor threads;
    private final ResponseMemory memory;
    private final StallCheck stalls = new StallCheck();

    /// @param threads the executor that runs the reads; may reject them
    public ReadPool(Executor threads) {
        this(threads, new MemoryBudget(Long.MAX_VALUE));
    }

    /// @param responses the memory for the responses of all reads
    public ReadPool(Executor threads, MemoryBudget responses) {
        memory = new ResponseMemory(responses, this);
        this.threads = threads;
    }

    /// Runs a short read; see [#run(ReadLane, Runnable, Consumer)].
    public void run(Runnable task, Consumer<KvException> refusal) {
        run(ReadLane.SHORT, task, refusal);
    }

    /// Runs a read. `refusal` receives
    ///
    /// - a [KvException] that the task throws,
    /// - `too many requests` if the queue is full,
    /// - an internal error for any other exception, which is then thrown again to be logged.
    ///
    /// A [StorageException] is only thrown again: it stops the member, because the engine can no
    /// longer be read.
    public void run(ReadLane lane, Runnable task, Consumer<KvException> refusal) {
        run(ReadLane.Task.OWN, lane, task, refusal);
    }

    /// Runs a read for a client, in its turn; see [#run(ReadLane, Runnable, Consumer)]. If the
    /// client has left by then, `refusal` receives `request canceled` instead.
    public void run(
            CallContext call, ReadLane lane, Runnable task, Consumer<KvException> refusal) {
        run(call, lane, false, task, refusal);
    }

    /// The same, for a read that may continue a response.
    ///
    /// @param begun whether the read goes before those of its client that have not begun
    void run(CallContext call, ReadLane lane, boolean begun, Runnable task,
            Consumer<KvException> refusal) {
        try {
            threads.execute(new ReadLane.Task(lane, call, begun, () -> guard(call, task, refusal)));
        } catch (RejectedExecutionException full) {
            refusal.accept(new KvException(ErrorCode.TOO_MANY_REQUESTS));
        }
    }

    /// Returns the threads of a lane, for tasks that report their errors themselves.
    public Executor threads(ReadLane lane) {
        return lane.over(threads);
    }

    /// Runs reads whose responses may be large.
    public ResponseMemory memory() {
        return memory;
    }

    /// The task that ends reads whose client does not take the response.
    public StallCheck stalls() {
        return stalls;
    }

    private static void guard(CallContext call, Runnable task, Consumer<KvException> refusal) {
        if (call.cancelled()) {
            refusal.accept(new KvException(ErrorCode.CANCELED));
            return;
        }
        try {
            task.run();
        } catch (KvException refused) {
            refusal.accept(refused);
        } catch (StorageException broken) {
            throw broken;
        } catch (IllegalStateException closed) {
            // The engine was closed because a snapshot has replaced it.
            refusal.accept(new KvException(StatusCode.UNAVAILABLE, closed.getMessage()));
        } catch (RuntimeException fault) {
            refusal.accept(TrackedCall.toRefusal(fault));
            throw fault;
        }
    }
}
