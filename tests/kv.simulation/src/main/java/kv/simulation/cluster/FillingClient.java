package kv.simulation.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.CompactionResponse;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.service.KvService;
import kv.api.service.Services;

/// A client that repeatedly fills most of the members' small memory with long, ascending keys,
/// deletes them, and waits until a compaction has removed them. So the data of one round always
/// fits, but that of two rounds does not. Each request is retried until it succeeds.
final class FillingClient {

    private static final int KEY_BYTES = 2_000;
    private static final int KEYS_PER_BATCH = 6;
    private static final int BATCHES_PER_ROUND = 14;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long REST_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);

    private final Cluster cluster;
    private final SplittableRandom random;
    private final Caller caller;
    private int writtenBatchCount;
    private int deletedBatchCount;
    private long attemptCount;
    private boolean stopped;

    FillingClient(Cluster cluster) {
        this.cluster = cluster;
        this.random = cluster.world().random().split();
        this.caller = new Caller(cluster);
        fill();
    }

    /// Makes the client send no more requests.
    void stop() {
        stopped = true;
    }

    private void fill() {
        int portion = writtenBatchCount++;
        retryUntilSuccess(PAUSE_NS,
                (services, call, reply) -> kv(services).txn(call, puts(portion), reply),
                (TxnResponse _) -> {
                    if (writtenBatchCount % BATCHES_PER_ROUND == 0) {
                        delete(REST_NS);
                    } else {
                        fill();
                    }
                });
    }

    private TxnRequest puts(int portion) {
        SplittableRandom content = new SplittableRandom(portion);
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int i = 0; i < KEYS_PER_BATCH; i++) {
            byte[] rest = new byte[KEY_BYTES];
            content.nextBytes(rest);
            txn.addSuccessBuilder().getRequestPutBuilder()
                    .setKey(keyPrefix(portion).concat(ByteString.copyFrom(rest)))
                    .setValue(ByteString.copyFromUtf8("fill." + random.nextLong()));
        }
        return txn.build();
    }

    private static ByteString keyPrefix(int portion) {
        return ByteString.copyFromUtf8("fill" + (1_000_000 + portion));
    }

    /// Deletes the oldest batch of keys, and earlier batches that a delayed attempt has written
    /// again.
    private void delete(long pauseNs) {
        DeleteRangeRequest request = DeleteRangeRequest.newBuilder()
                .setKey(keyPrefix(0)).setRangeEnd(keyPrefix(++deletedBatchCount)).build();
        retryUntilSuccess(pauseNs,
                (services, call, reply) -> kv(services).deleteRange(call, request, reply),
                (DeleteRangeResponse _) -> {
                    if (deletedBatchCount == writtenBatchCount) {
                        crashOneMachine();
                        compact();
                    } else {
                        delete(PAUSE_NS);
                    }
                });
    }

    /// Crashes a machine before the compaction. The machine usually restarts after the next round
    /// of writes, and must then replay that round after the compaction.
    private void crashOneMachine() {
        Machine victim = cluster.anyUp(random);
        if (victim != null && cluster.up().size() >= cluster.settings().members()) {
            victim.crash("loses power before a compaction");
        }
    }

    private void compact() {
        retryUntilSuccess(1, (services, call, reply) -> kv(services).compact(call,
                CompactionRequest.newBuilder().setPhysical(true).setRevision(
                        cluster.checkers().committedLog().model().revision()).build(), reply),
                (CompactionResponse _) -> fill());
    }

    private static KvService kv(Services services) {
        return services.find(KvService.class).orElseThrow();
    }

    private <M extends MessageLite> void retryUntilSuccess(
            long pauseNs, Caller.Asking<M> request, Consumer<M> next) {
        long mine = ++attemptCount;
        Runnable again =
                () -> unlessOutdated(mine, () -> retryUntilSuccess(PAUSE_NS, request, next));
        var outcome = new Caller.Outcome<M>(
                answer -> unlessOutdated(mine, () -> next.accept(answer)), _ -> again.run());
        cluster.world().timeline().after(random.nextLong(pauseNs), () -> {
            Machine machine = cluster.anyUp(random);
            cluster.world().timeline().after(TIMEOUT_NS, again);
            if (machine != null && !stopped) {
                caller.call(machine, request, outcome);
            }
        });
    }

    private void unlessOutdated(long attempt, Runnable action) {
        if (attempt == attemptCount && !stopped) {
            action.run();
        }
    }
}
