package kv.member.call.audit;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import kv.api.spi.audit.AuditRecord;
import kv.api.spi.audit.AuditSink;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.log.Log;

/// The records that wait for one sink, in bounded memory. A thread runs the sink only while there
/// are any. Any thread.
public final class AuditQueue implements AutoCloseable {
    /// For the waiting records; those that the sink has may take as much again.
    static final int MAX_BYTES = 512 << 10;
    private static final Log LOG = Log.of(AuditQueue.class);
    private static final int RECORD_BYTES = 200;
    private static final long CLOSE_MS = 2_000;

    private final String name;
    private final AuditSink sink;
    private final Executor threads;
    private final LongFunction<AuditRecord> lossNote;
    /// This object's lock guards this field and all below.
    private Batch waiting = new Batch();
    /// Null while the sink is idle.
    private Batch writing;
    private long lost;
    /// How many of [#lost] the sink has been told of.
    private long noted;
    private boolean failing;
    private boolean closed;

    private static final class Batch {
        private final List<AuditRecord> records = new ArrayList<>();
        private final CompletableFuture<Void> done = new CompletableFuture<>();
        private long sizeBytes;
    }

    /// @param lossNote creates the record that tells the sink how many it has missed
    AuditQueue(String name, AuditSink sink, Executor threads, MetricRegistry metrics,
            LongFunction<AuditRecord> lossNote) {
        this.name = name;
        this.sink = sink;
        this.threads = threads;
        this.lossNote = lossNote;
        metrics.counter("kvd_audit_lost_records_total",
                "Audit records that were dropped because their sink has failed or is too slow.",
                Map.of("sink", name), this::lost);
    }

    /// Adds a record, or counts it as lost.
    ///
    /// @param important whether it may use the last quarter of the queue, which a flood of writes,
    ///     refusals or expired leases cannot fill
    synchronized void offer(AuditRecord record, boolean important) {
        long sizeBytes = sizeBytes(record);
        if (closed || waiting.sizeBytes + sizeBytes > (important ? MAX_BYTES : MAX_BYTES / 4 * 3)) {
            lost++;
            return;
        }
        waiting.records.add(record);
        waiting.sizeBytes += sizeBytes;
        if (writing == null) {
            Batch first = next();
            threads.execute(() -> drain(first));
        }
    }

    private static long sizeBytes(AuditRecord record) {
        long sizeBytes = RECORD_BYTES + record.user().length() + record.forwardedFor().length()
                + record.detail().length() + record.result().length();
        for (AuditRecord.Keys keys : record.keys()) {
            sizeBytes += RECORD_BYTES / 2 + keys.key().length() + keys.end().length();
        }
        return sizeBytes;
    }

    /// Takes the waiting records; null if there are none.
    private synchronized Batch next() {
        writing = waiting.records.isEmpty() ? null : waiting;
        waiting = writing == null ? waiting : new Batch();
        return writing;
    }

    private void drain(Batch first) {
        for (Batch batch = first; batch != null; batch = next()) {
            write(batch.records);
            batch.done.complete(null);
        }
    }

    private void write(List<AuditRecord> records) {
        long unnoted = unnoted();
        List<AuditRecord> all = new ArrayList<>(records);
        if (unnoted > 0) {
            all.addFirst(lossNote.apply(unnoted));
        }
        try {
            sink.write(all);
            succeeded(unnoted);
        } catch (IOException | RuntimeException | LinkageError e) {
            if (failed(records.size())) {
                LOG.warn("audit records are being lost; requests are still served",
                        "sink", name, "error", e,
                        "next-step", "free space for the audit file, or check the plugin");
            }
        }
    }

    private synchronized long unnoted() {
        return lost - noted;
    }

    private synchronized void succeeded(long told) {
        noted += told;
        failing = false;
    }

    /// @return whether the write before has succeeded
    private synchronized boolean failed(int records) {
        lost += records;
        boolean first = !failing;
        failing = true;
        return first;
    }

    /// The number of records that were lost since the start.
    public synchronized long lost() {
        return lost;
    }

    /// Waits until the sink has got the records so far, but no longer than the limit.
    public void await(long limitMs) {
        newest().copy().completeOnTimeout(null, limitMs, TimeUnit.MILLISECONDS).join();
    }

    private synchronized CompletableFuture<Void> newest() {
        return !waiting.records.isEmpty() ? waiting.done
                : writing != null ? writing.done : CompletableFuture.completedFuture(null);
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        await(CLOSE_MS);
        sink.close();
    }
}
