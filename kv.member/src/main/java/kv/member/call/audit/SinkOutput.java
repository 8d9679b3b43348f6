package kv.member.call.audit;

import java.io.IOException;
import java.util.List;
import java.util.function.LongFunction;
import kv.api.spi.audit.AuditRecord;
import kv.api.spi.audit.AuditSink;
import kv.member.log.Log;
import kv.member.log.OutputQueue;

/// Adapts an audit sink to be the output of an `OutputQueue`.
///
/// @param lossRecordFactory creates the record that reports to the sink how many records it has
///     missed
record SinkOutput(String name, AuditSink sink, LongFunction<AuditRecord> lossRecordFactory)
        implements OutputQueue.Output<AuditRecord> {
    private static final Log LOG = Log.of(SinkOutput.class);
    private static final int RECORD_OVERHEAD_BYTES = 200;

    /// About how much memory a record takes in a queue.
    static long sizeBytes(AuditRecord record) {
        long sizeBytes = RECORD_OVERHEAD_BYTES + record.user().length()
                + record.forwardedFor().length() + record.detail().length()
                + record.result().length();
        for (AuditRecord.Keys keys : record.keys()) {
            sizeBytes += RECORD_OVERHEAD_BYTES / 2 + keys.key().length() + keys.end().length();
        }
        return sizeBytes;
    }

    @Override
    public void write(List<AuditRecord> records) throws IOException {
        sink.write(records);
    }

    @Override
    public AuditRecord lossNote(long records) {
        return lossRecordFactory.apply(records);
    }

    @Override
    public void onFailure(Throwable failure) {
        LOG.warn("audit records are being lost; requests are still served",
                "sink", name, "error", failure,
                "next-step", "free space or inodes for the audit file, or check the plugin");
    }

    @Override
    public void close() {
        sink.close();
    }
}
