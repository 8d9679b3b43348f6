package kv.member.consensus.apply;

import com.google.protobuf.MessageLite;
import java.util.LinkedHashMap;
import java.util.Map;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.consensus.command.KeyCounts;
import kv.member.consensus.command.RequestMeters;
import kv.store.mvcc.WriteTxn;

/// Measures how long commands take to apply, and logs slow ones. Confined to `kvd-apply`.
///
/// The measured time is used for metrics and the log only. It never affects the replicated state.
public final class CommandMeter {

    private static final double NS_PER_SECOND = 1e9;
    private static final double[] BUCKETS = buckets();

    private final MetricRegistry metrics;
    private final RequestMeters meters;
    private final MetricRegistry.Histogram[] seconds =
            new MetricRegistry.Histogram[2 * CommandKind.values().length];
    private final CompactionMeter compactions;

    public CommandMeter(MetricRegistry metrics, RequestMeters meters) {
        this.metrics = metrics;
        this.meters = meters;
        compactions = new CompactionMeter(metrics, meters.clock());
    }

    private static double[] buckets() {
        double[] bounds = new double[20];
        for (int i = 0; i < bounds.length; i++) {
            bounds[i] = 0.0001 * (1 << i);
        }
        return bounds;
    }

    long start() {
        return meters.clock().nowNs();
    }

    /// Records a command that was applied.
    void done(CommandKind kind, InternalRaftRequest command, Object answer, long startNs) {
        took(kind, true, command, answer, startNs);
        KeyCounts counts = meters.counts();
        switch (kind) {
            case PUT -> counts.put(command.getPut());
            case TXN -> counts.txn(command.getTxn(), (TxnResponse) answer);
            case DELETE_RANGE -> counts.delete();
            case RANGE -> counts.range();
            case COMPACTION -> compactions.accepted((WriteTxn.Compaction) answer, startNs);
            default -> { }
        }
    }

    /// Records a refused command. Like etcd, counts it as a success if the requested revision is
    /// compacted.
    void refused(
            CommandKind kind, InternalRaftRequest command, KvException refusal, long startNs) {
        boolean compacted = refusal.code().filter(ErrorCode.COMPACTED::equals).isPresent();
        took(kind, compacted, command, null, startNs);
    }

    private void took(CommandKind kind, boolean success, InternalRaftRequest command,
            Object answer, long startNs) {
        long tookNs = meters.clock().nowNs() - startNs;
        seconds(kind, success).observe(tookNs / NS_PER_SECOND);
        if (meters.slow().tells(startNs, tookNs)) {
            meters.slow().tell(tookNs, "", kind.text(command), size(answer));
        }
    }

    private static String size(Object answer) {
        return answer instanceof MessageLite message ? "size:" + message.getSerializedSize() : "";
    }

    /// Returns the histogram of a command. It is registered on first use, because most commands are
    /// rare and each would add many lines to the metrics.
    private MetricRegistry.Histogram seconds(CommandKind kind, boolean success) {
        int place = 2 * kind.ordinal() + (success ? 1 : 0);
        if (seconds[place] == null) {
            Map<String, String> labels = new LinkedHashMap<>();
            labels.put("version", "v3");
            labels.put("op", kind.operation());
            labels.put("success", String.valueOf(success));
            seconds[place] = metrics.histogram("etcd_server_apply_duration_seconds",
                    "The latency distributions of v2 apply called by backend.", labels, BUCKETS);
        }
        return seconds[place];
    }
}
