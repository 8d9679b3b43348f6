package kv.simulation.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.CompactionResponse;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.service.KvService;
import kv.api.service.Services;

/// A client that writes about once a second, and is sometimes idle for long. In a busy cluster, the
/// next backup snapshot would hide damage that the leader has overlooked.
final class SparseClient {

    private static final int KEY_COUNT = 6;
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long IDLE_NS = TimeUnit.SECONDS.toNanos(50);
    private static final int WRITES_UNTIL_IDLE = 30;
    private static final int LARGE_BYTES = 6_000;

    private final Cluster cluster;
    private final String name;
    private final SplittableRandom random;
    private final Caller caller;
    private long putCount;
    private boolean stopped;

    /// @param name a prefix of each value that the client writes; unique in a run
    SparseClient(Cluster cluster, String name) {
        this.cluster = cluster;
        this.name = name;
        this.random = cluster.world().random().split();
        this.caller = new Caller(cluster);
        cluster.world().timeline().after(PAUSE_NS, this::sendNext);
    }

    void stop() {
        stopped = true;
    }

    private void sendNext() {
        if (stopped) {
            return;
        }
        Machine machine = cluster.anyUp(random);
        if (machine != null) {
            write(machine, ByteString.copyFromUtf8("k" + random.nextInt(KEY_COUNT)));
        }
        cluster.world().timeline().after(
                random.nextLong(random.nextInt(WRITES_UNTIL_IDLE) == 0 ? IDLE_NS : PAUSE_NS),
                this::sendNext);
    }

    private void write(Machine machine, ByteString key) {
        int kind = random.nextInt(10);
        if (kind == 0) {
            var request = CompactionRequest.newBuilder()
                    .setRevision(cluster.checkers().committedLog().model().revision()).build();
            caller.<CompactionResponse>call(machine,
                    (services, call, reply) -> kv(services).compact(call, request, reply),
                    ignoreResult());
        } else if (kind == 1) {
            var request = DeleteRangeRequest.newBuilder().setKey(key).build();
            caller.<DeleteRangeResponse>call(machine, (services, call, reply) ->
                    kv(services).deleteRange(call, request, reply), ignoreResult());
        } else {
            var request = PutRequest.newBuilder().setKey(key).setValue(ByteString.copyFromUtf8(
                    name + "." + ++putCount + "-".repeat(kind == 2 ? LARGE_BYTES : 0))).build();
            caller.<PutResponse>call(machine,
                    (services, call, reply) -> kv(services).put(call, request, reply),
                    ignoreResult());
        }
    }

    private static KvService kv(Services services) {
        return services.find(KvService.class).orElseThrow();
    }

    /// Ignores the response, because the committed log shows which requests have taken effect.
    private static <M extends MessageLite> Caller.Outcome<M> ignoreResult() {
        return Caller.Outcome.of(_ -> { }, () -> { });
    }
}
