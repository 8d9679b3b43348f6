package kv.simulation.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.CompactionResponse;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.KvService;
import kv.simulation.checker.ClientChecker;

/// A client that reads and writes keys, one request at a time, each at a random member. It
/// continues after a response, an error or a timeout. Each write attempt has a unique value.
final class KeyClient {

    private static final int KEYS = 6;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(300);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);
    private static final int LARGE_BYTES = 300_000;

    private final Cluster cluster;
    private final String name;
    private final SplittableRandom random;
    private final Caller caller;
    private final ClientChecker checker;
    private long requests;
    private long replicaReads;
    private boolean stopped;

    /// @param name the client's user; unique in a run
    KeyClient(Cluster cluster, String name) {
        this.cluster = cluster;
        this.name = name;
        this.random = cluster.world().random().split();
        this.caller = new Caller(cluster, name);
        this.checker = cluster.checkers().clients();
        next();
    }

    /// Makes the client send no more requests.
    void stop() {
        stopped = true;
    }

    /// The number of linearizable reads that replicas have answered.
    long replicaReads() {
        return replicaReads;
    }

    private void next() {
        if (stopped) {
            return;
        }
        long mine = ++requests;
        cluster.world().timeline().after(random.nextLong(PAUSE_NS), () -> {
            Machine machine = cluster.anyUp(random);
            if (machine == null) {
                next();
                return;
            }
            cluster.world().timeline().after(random.nextLong(TIMEOUT_NS) + PAUSE_NS,
                    () -> nextAfter(mine));
            request(machine, mine);
        });
    }

    private void nextAfter(long request) {
        if (request == requests) {
            next();
        }
    }

    private void request(Machine machine, long mine) {
        switch (random.nextInt(20)) {
            case 0, 1, 2, 3, 4, 5 -> put(machine, mine);
            case 6, 7 -> delete(machine, mine);
            case 8, 9, 10, 11 -> txn(machine, mine);
            case 12 -> compact(machine, mine);
            case 13, 14 -> readSerializable(machine, mine);
            default -> read(machine, mine);
        }
    }

    private <M extends MessageLite> Caller.Outcome<M> outcome(long mine, Consumer<M> answered) {
        return Caller.Outcome.of(answered, () -> nextAfter(mine));
    }

    private ByteString key() {
        return ByteString.copyFromUtf8("k" + random.nextInt(KEYS));
    }

    private ByteString value(String suffix) {
        String value = name + "." + requests + suffix;
        boolean large = random.nextInt(200) == 0 && !cluster.settings().smallMemory();
        return ByteString.copyFromUtf8(large ? value + "-".repeat(LARGE_BYTES) : value);
    }

    private static KvService kv(kv.api.service.Services services) {
        return services.find(KvService.class).orElseThrow();
    }

    private void put(Machine machine, long mine) {
        ByteString key = key();
        ByteString value = value("");
        long floor = checker.newest();
        PutRequest request = PutRequest.newBuilder().setKey(key).setValue(value).build();
        caller.call(machine, (services, call, reply) -> kv(services).put(call, request, reply),
                outcome(mine, (PutResponse answer) -> checker.wrote(
                        key, value, answer.getHeader().getRevision(), floor)));
    }

    private void delete(Machine machine, long mine) {
        ByteString key = key();
        long floor = checker.newest();
        DeleteRangeRequest request = DeleteRangeRequest.newBuilder().setKey(key).build();
        caller.call(machine,
                (services, call, reply) -> kv(services).deleteRange(call, request, reply),
                outcome(mine, (DeleteRangeResponse answer) -> {
                    long revision = answer.getHeader().getRevision();
                    if (answer.getDeleted() > 0) {
                        checker.wrote(key, null, revision, floor);
                    } else {
                        checker.read(key, List.of(), revision, floor);
                    }
                }));
    }

    /// Sets two keys, provided that the first one was not modified since the newest revision that
    /// clients know.
    private void txn(Machine machine, long mine) {
        ByteString key = key();
        ByteString other = ByteString.copyFromUtf8("t" + random.nextInt(2));
        ByteString value = value("");
        ByteString second = value("'");
        long floor = checker.newest();
        TxnRequest request = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder().setTarget(Compare.CompareTarget.MOD)
                        .setResult(Compare.CompareResult.EQUAL).setKey(key)
                        .setModRevision(modified(key)))
                .addSuccess(RequestOp.newBuilder().setRequestPut(
                        PutRequest.newBuilder().setKey(key).setValue(value)))
                .addSuccess(RequestOp.newBuilder().setRequestPut(
                        PutRequest.newBuilder().setKey(other).setValue(second)))
                .addFailure(RequestOp.newBuilder().setRequestRange(
                        RangeRequest.newBuilder().setKey(key)))
                .build();
        caller.call(machine, (services, call, reply) -> kv(services).txn(call, request, reply),
                outcome(mine, (TxnResponse answer) -> {
                    long revision = answer.getHeader().getRevision();
                    if (answer.getSucceeded()) {
                        checker.wrote(key, value, revision, floor);
                        checker.wrote(other, second, revision, floor);
                    } else {
                        checker.read(key, answer.getResponses(0).getResponseRange().getKvsList(),
                                revision, floor);
                    }
                }));
    }

    private long modified(ByteString key) {
        var known = cluster.checkers().committedLog().model().at(key, checker.newest());
        return known == null ? 0 : known.modified();
    }

    private void read(Machine machine, long mine) {
        ByteString key = key();
        long floor = checker.newest();
        RangeRequest request = RangeRequest.newBuilder().setKey(key).build();
        caller.call(machine, (services, call, reply) -> kv(services).range(call, request, reply),
                outcome(mine, (RangeResponse answer) -> {
                    checker.read(key, answer.getKvsList(), answer.getHeader().getRevision(), floor);
                    replicaReads += cluster.isReplica(machine.number()) ? 1 : 0;
                }));
    }

    /// Reads a key at the current or an older revision, without linearizability.
    private void readSerializable(Machine machine, long mine) {
        ByteString key = key();
        long at = random.nextBoolean() ? 0 : 1 + random.nextLong(checker.newest());
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(key).setSerializable(true).setRevision(at).build();
        caller.call(machine, (services, call, reply) -> kv(services).range(call, request, reply),
                outcome(mine, (RangeResponse answer) -> {
                    List<KeyValue> found = answer.getKvsList();
                    long revision = answer.getHeader().getRevision();
                    checker.shows(key, found, at == 0 ? revision : at, revision);
                }));
    }

    private void compact(Machine machine, long mine) {
        long newest = checker.newest();
        CompactionRequest request = CompactionRequest.newBuilder()
                .setRevision(Math.max(1, newest - (random.nextInt(50) >> random.nextInt(8))))
                .build();
        caller.call(machine, (services, call, reply) -> kv(services).compact(call, request, reply),
                outcome(mine, (CompactionResponse answer) -> { }));
    }
}
