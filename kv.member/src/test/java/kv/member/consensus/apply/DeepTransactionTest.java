package kv.member.consensus.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.cluster.Cluster;
import kv.member.cluster.LearnerLimit;
import kv.member.consensus.command.CommandPayload;
import kv.member.consensus.command.KeyCounts;
import kv.member.consensus.command.RequestMeters;
import kv.member.consensus.command.SlowRequests;
import kv.member.loop.Clock;
import kv.member.loop.Loop;
import kv.member.loop.LoopThread;
import kv.member.service.auth.token.SimpleTokens;
import kv.member.service.auth.token.Tokens;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.WriteTxn;
import org.junit.jupiter.api.Test;

/// etcd members accept deeply nested transactions if their flags allow it, and every member must
/// apply what they commit.
class DeepTransactionTest {

    /// The maximum depth that etcd decodes: each transaction takes two messages, and there are a
    /// few around them.
    private static final int DEPTH = 4_997;

    private static final Tokens TOKENS =
            new SimpleTokens(Long.MAX_VALUE, Clock.SYSTEM, new Random(1), 0);

    /// Creates an entry with a put inside nested transactions. It is encoded from the inside out,
    /// because the message classes would encode it recursively.
    private static byte[] entry() {
        ByteString txn = TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestPut(
                PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")))).build()
                .toByteString();
        for (int i = 1; i < DEPTH; i++) {
            txn = field(TxnRequest.SUCCESS_FIELD_NUMBER,
                    field(RequestOp.REQUEST_TXN_FIELD_NUMBER, txn));
        }
        return field(InternalRaftRequest.TXN_FIELD_NUMBER, txn).toByteArray();
    }

    private static ByteString field(int number, ByteString content) {
        byte[] head = new byte[2 * 5];
        CodedOutputStream out = CodedOutputStream.newInstance(head);
        try {
            out.writeTag(number, 2);
            out.writeUInt32NoTag(content.size());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return ByteString.copyFrom(head, 0, out.getTotalBytesWritten()).concat(content);
    }

    private static Object apply(CommandPayload payload, MvccStore store) throws Exception {
        MetricRegistry metrics = MetricRegistry.none();
        CommandApplier applier = new CommandApplier(
                new Cluster(store.view().tables(), new LearnerLimit(1)),
                new Alarms(store.view().tables()), TOKENS,
                new CommandMeter(metrics, new RequestMeters(Clock.SYSTEM, new KeyCounts(metrics),
                        new SlowRequests(metrics, Long.MAX_VALUE))));
        WriteTxn txn = store.begin(1, 1);
        Object response = applier.apply(payload.request(), txn);
        txn.end();
        store.publish();
        return response;
    }

    @Test
    void appliesTheDeepestTransactionThatEtcdDecodes() throws Exception {
        MvccStore store = MvccStore.open(new HeapEngine(HeapState.EMPTY), MvccOptions.defaults(),
                revision -> ResponseHeader.getDefaultInstance());
        CompletableFuture<Object> applied = new CompletableFuture<>();
        try (LoopThread thread = new LoopThread(
                "apply", Clock.SYSTEM, applied::completeExceptionally)) {
            thread.start(List.of(new Once(applied,
                    () -> apply(CommandPayload.parse(entry()), store))));
            applied.get(30, TimeUnit.SECONDS);
        }
        assertEquals(1, store.view().keyCount());
    }

    /// A loop that runs one task.
    private record Once(CompletableFuture<Object> done,
            Callable<Object> task) implements Loop {

        @Override
        public int doWork(long nowNs) {
            if (done.isDone()) {
                return 0;
            }
            try {
                done.complete(task.call());
            } catch (Exception e) {
                done.completeExceptionally(e);
            }
            return 1;
        }
    }
}
