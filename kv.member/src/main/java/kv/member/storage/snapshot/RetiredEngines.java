package kv.member.storage.snapshot;

import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kv.api.spi.storage.StorageEngine;
import kv.member.loop.Clock;
import kv.member.loop.Loop;
import kv.member.loop.Mailbox;
import kv.member.loop.Wakeup;
import kv.store.mvcc.EngineState;

/// Closes storage engines that a snapshot has replaced, when their last reader has finished or
/// after a timeout. This loop runs on the thread kvd-engine.
public final class RetiredEngines implements Loop {

    /// Timeout for readers, longer than any request may take.
    static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(30);

    /// Minimum time before an engine is closed, for short reads that are not counted as readers.
    private static final long LEAST_NS = TimeUnit.SECONDS.toNanos(1);

    private final Consumer<StorageEngine> close;
    private final Clock clock;
    private final Mailbox<EngineState> added;
    private final ArrayDeque<Retired> waiting = new ArrayDeque<>();

    private record Retired(EngineState state, long sinceNs) {
    }

    /// @param close closes an engine and deletes its files
    public RetiredEngines(Consumer<StorageEngine> close, Clock clock, Wakeup wakeup) {
        this.close = close;
        this.clock = clock;
        this.added = new Mailbox<>(wakeup);
    }

    /// Adds a state that a snapshot has replaced. Any thread.
    public void add(EngineState state) {
        added.put(state);
    }

    @Override
    public int doWork(long nowNs) {
        int work = added.drain(1, state -> waiting.add(new Retired(state, nowNs)));
        while (!waiting.isEmpty() && over(waiting.peek(), nowNs)) {
            close.accept(waiting.poll().state().engine());
            work++;
        }
        return work;
    }

    private static boolean over(Retired retired, long nowNs) {
        long age = nowNs - retired.sinceNs();
        return age >= DEADLINE_NS || age >= LEAST_NS && retired.state().unused();
    }

    @Override
    public long nextDeadlineNs() {
        return waiting.isEmpty() ? Long.MAX_VALUE : clock.nowNs() + LEAST_NS;
    }
}
