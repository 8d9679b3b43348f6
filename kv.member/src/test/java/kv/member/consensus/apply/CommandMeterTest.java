package kv.member.consensus.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.DoubleSupplier;
import java.util.stream.LongStream;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.consensus.command.KeyCounts;
import kv.member.consensus.command.RequestMeters;
import kv.member.consensus.command.SlowRequests;
import kv.member.loop.Clock;
import org.junit.jupiter.api.Test;

class CommandMeterTest {

    private static final long EXPECTED_NS = 100_000_000;
    private static final PutRequest PUT = PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("key")).setValue(ByteString.copyFromUtf8("value"))
            .build();

    private final Sums sums = new Sums();
    private final Hand clock = new Hand();
    private final CommandMeter meter = new CommandMeter(sums, new RequestMeters(
            clock, new KeyCounts(sums), new SlowRequests(sums, EXPECTED_NS)));

    private void carryOut(InternalRaftRequest.Builder built, Object answer, long tookNs) {
        InternalRaftRequest command = built.build();
        long startNs = meter.start();
        clock.nowNs += tookNs;
        meter.done(CommandKind.of(command), command, answer, startNs);
    }

    @Test
    void countsSlowCommands() {
        PutResponse answer = PutResponse.getDefaultInstance();
        carryOut(InternalRaftRequest.newBuilder().setPut(PUT), answer, EXPECTED_NS);
        assertEquals(0, sums.of("etcd_server_slow_apply_total"));
        carryOut(InternalRaftRequest.newBuilder().setPut(PUT), answer, EXPECTED_NS + 1);
        assertEquals(1, sums.of("etcd_server_slow_apply_total"));
        assertEquals(0.2, sums.of("etcd_server_apply_duration_seconds"
                + "{version=v3, op=Put, success=true}"), 1e-6);
    }

    @Test
    void countsAllSlowRequestsButLogsAHundredAndThenOneASecond() {
        var slow = new SlowRequests(sums, 0);
        assertEquals(100, LongStream.range(0, 1_000).filter(at -> slow.tells(0, 1)).count());
        assertEquals(1,
                LongStream.range(0, 199).filter(unused -> slow.tells(1_000_000_000, 1)).count());
        assertEquals(1_199, sums.of("etcd_server_slow_apply_total"));
    }

    @Test
    void countsOnlyTheExecutedOperationsOfATransaction() {
        TxnRequest txn = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestPut(PUT))
                .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(
                        DeleteRangeRequest.newBuilder().setKey(PUT.getKey())))
                .addFailure(RequestOp.newBuilder().setRequestPut(PUT))
                .build();
        carryOut(InternalRaftRequest.newBuilder().setTxn(txn),
                TxnResponse.newBuilder().setSucceeded(true).build(), 0);
        assertEquals(1, sums.of("etcd_mvcc_txn_total"));
        assertEquals(1, sums.of("etcd_mvcc_put_total"));
        assertEquals(1, sums.of("etcd_mvcc_delete_total"));
        assertEquals(0, sums.of("etcd_mvcc_range_total"));
    }

    @Test
    void errorsAreFailuresExceptForCompactedRevisions() {
        InternalRaftRequest compaction = InternalRaftRequest.newBuilder()
                .setCompaction(CompactionRequest.getDefaultInstance()).build();
        clock.nowNs = 1_000_000_000;
        CommandKind kind = CommandKind.COMPACTION;
        meter.refused(kind, compaction, new KvException(ErrorCode.COMPACTED), 0);
        clock.nowNs = 2_000_000_000;
        meter.refused(kind, compaction, new KvException(ErrorCode.FUTURE_REVISION), 0);
        String series = "etcd_server_apply_duration_seconds{version=v3, op=Compaction, success=";
        assertEquals(1, sums.of(series + "true}"));
        assertEquals(2, sums.of(series + "false}"));
    }

    /// A clock that the test sets.
    private static final class Hand implements Clock {

        private long nowNs;

        @Override
        public long nowNs() {
            return nowNs;
        }

        @Override
        public long unixMs() {
            return 0;
        }
    }

    /// A metric registry that sums up the values of each series.
    private static final class Sums implements MetricRegistry {

        private final Map<String, Double> values = new TreeMap<>();

        double of(String series) {
            return values.getOrDefault(series, 0.0);
        }

        private void add(String name, Map<String, String> labels, double value) {
            values.merge(labels.isEmpty() ? name : name + labels, value, Double::sum);
        }

        @Override
        public Counter counter(String name, String help, Map<String, String> labels) {
            return amount -> add(name, labels, amount);
        }

        @Override
        public Gauge gauge(String name, String help, Map<String, String> labels) {
            return value -> { };
        }

        @Override
        public void gauge(
                String name, String help, Map<String, String> labels, DoubleSupplier value) {
            // gauges are ignored
        }

        @Override
        public void counter(
                String name, String help, Map<String, String> labels, DoubleSupplier value) {
            // gauges are ignored
        }

        @Override
        public Histogram histogram(
                String name, String help, Map<String, String> labels, double... buckets) {
            return value -> add(name, labels, value);
        }
    }
}
