package kv.member.upkeep;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.member.log.Log;
import kv.member.loop.Clock;
import kv.member.loop.Loop;
import kv.member.loop.Mailbox;
import kv.member.loop.Wakeup;

/// Compacts the store on a schedule while this member leads. Proposes one compaction at a time; the
/// next check follows one interval after its result.
public final class AutoCompactor implements Loop {

    private static final Log LOG = Log.of(AutoCompactor.class);

    private final CompactionSchedule schedule;
    private final Member member;
    private final Clock clock;
    private final Mailbox<Runnable> outcomes;
    private boolean started;
    private boolean compacting;
    private long nextNs;

    /// The member whose store is compacted.
    ///
    /// @param leads returns whether this member leads
    /// @param revision returns the store's current revision
    /// @param compact proposes a compaction. The returned future completes, on any thread, when the
    ///     compaction is applied, or with the [KvException] if it was refused
    public record Member(BooleanSupplier leads, LongSupplier revision,
            LongFunction<CompletableFuture<Void>> compact) {
    }

    /// @param owner wakes the thread that runs this loop
    public AutoCompactor(
            CompactionSchedule schedule, Member member, Clock clock, Wakeup owner) {
        this.schedule = schedule;
        this.member = member;
        this.clock = clock;
        outcomes = new Mailbox<>(owner);
    }

    @Override
    public int doWork(long nowNs) {
        int work = outcomes.drain(1, Runnable::run);
        if (!started) {
            started = true;
            schedule.start(nowNs);
            rest(nowNs);
        } else if (!compacting && nextNs - nowNs <= 0) {
            check(nowNs);
        }
        return work;
    }

    @Override
    public long nextDeadlineNs() {
        return compacting ? Long.MAX_VALUE : nextNs;
    }

    private void check(long nowNs) {
        long due = member.leads().getAsBoolean()
                ? schedule.dueRevision(nowNs, member.revision().getAsLong()) : 0;
        if (due == 0) {
            rest(nowNs);
            return;
        }
        compacting = true;
        log(Level.INFO, "starting", due);
        member.compact().apply(due).whenComplete(
                (nothing, failure) -> outcomes.put(() -> finish(nowNs, due, failure)));
    }

    private void finish(long startNs, long revision, Throwable failure) {
        long nowNs = clock.nowNs();
        if (failure == null || compactedBefore(failure)) {
            schedule.compacted(nowNs, revision);
            log(Level.INFO, "completed", revision,
                    "took", Duration.ofNanos(nowNs - startNs));
        } else {
            log(Level.WARNING, "failed", revision, "retry-interval",
                    Duration.ofNanos(schedule.intervalNs()), "error", failure.getMessage());
        }
        compacting = false;
        rest(nowNs);
    }

    private void rest(long nowNs) {
        schedule.observe(nowNs, member.revision().getAsLong());
        nextNs = nowNs + schedule.intervalNs();
    }

    /// Logs an event with the same fields as etcd.
    private void log(Level level, String event, long revision, Object... more) {
        List<Object> fields = new ArrayList<>(List.of(
                "revision", revision, schedule.retentionField(), schedule.retention()));
        fields.addAll(List.of(more));
        LOG.write(level, event + " auto " + schedule.mode() + " compaction", fields.toArray());
    }

    private static boolean compactedBefore(Throwable failure) {
        return failure instanceof KvException refusal
                && refusal.code().filter(ErrorCode.COMPACTED::equals).isPresent();
    }
}
