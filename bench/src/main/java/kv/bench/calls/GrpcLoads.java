package kv.bench.calls;

import static kv.bench.calls.Checks.require;
import static kv.bench.calls.Checks.requireCount;
import static kv.bench.calls.Checks.requireKeys;
import static kv.bench.calls.Load.large;
import static kv.bench.calls.Load.small;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.SnapshotRequest;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.bench.contest.CallTarget;

/// The gRPC loads for keys and their history.
record GrpcLoads(Inputs inputs) {

    private static final int PAGE_KEYS = 10_000;

    Stream<Load> all() {
        return Stream.of(Load.cachedAndStored(inputs, GrpcLoads::reads), otherReads(),
                writes().map(load -> load.in(Load.Stage.WRITING))).flatMap(loads -> loads);
    }

    /// These must follow all reads of stored values, because what they replace is fresh afterwards.
    Stream<Load> writesOfStored() {
        return Stream.of(small("grpc/swap-4KB", swap(inputs.large())).stored());
    }

    private static Stream<Load> reads(KeySet small, KeySet large) {
        return Stream.of(
                small("grpc/get-200B", list(small, 1)),
                small("grpc/get-4KB", list(large, 1)),
                small("grpc/list-100x200B", list(small, 100)),
                large("grpc/list-10000x200B", list(small, 10_000)),
                large("grpc/list-100x4KB", list(large, 100)),
                large("grpc/list-1000x4KB", list(large, 1_000)),
                large("grpc/sort-10000x200B", largestValue(small, 10_000)),
                large("grpc/txn-128-gets", gets(small, 128)),
                large("grpc/txn-compare-10000", compare(small, 10_000)),
                large("grpc/catch-up-10000x200B", catchUp(small, 10_000)));
    }

    private Stream<Load> otherReads() {
        KeySet small = inputs.cachedSmall();
        KeySet all = inputs.small();
        KeySet random = inputs.random();
        return Stream.of(
                small("grpc/get-serializable", client -> {
                    int key = client.pick(small, 1);
                    requireKeys(client.call(Methods.RANGE,
                            small.range(key, 1).setSerializable(true)).getKvsList(), small, key, 1);
                }),
                large("grpc/keys-10000", client -> requireCount(10_000, client.call(Methods.RANGE,
                        anyRange(client, small, 10_000).setKeysOnly(true)).getKvsCount(), "keys")),
                large("grpc/count-100000", client -> requireCount(all.count(), client.call(
                        Methods.RANGE, all.range(0, all.count()).setCountOnly(true)).getCount(),
                        "keys")),
                large("grpc/sort-by-revision-1000", client -> requireCount(10, client.call(
                        Methods.RANGE, anyRange(client, small, 1_000).setLimit(10)
                                .setSortTarget(RangeRequest.SortTarget.MOD)
                                .setSortOrder(RangeRequest.SortOrder.DESCEND)).getKvsCount(),
                        "keys")),
                large("grpc/stream-10000x200B", stream(small, 10_000)),
                large("grpc/catch-up-1000x4KB", catchUp(inputs.cachedLarge(), 1_000)),
                large("grpc/hashkv", GrpcLoads::hash),
                large("grpc/snapshot", snapshot(all)).aimingAt(CallTarget.SNAPSHOT),
                large("grpc/list-random", pages(random)).stored().aimingAt(CallTarget.RANDOM_LIST),
                large("grpc/hashkv-random", GrpcLoads::hash).stored()
                        .aimingAt(CallTarget.RANDOM_HASH),
                large("grpc/snapshot-random", snapshot(random)).stored()
                        .aimingAt(CallTarget.SNAPSHOT));
    }

    private Stream<Load> writes() {
        KeySet small = inputs.written(200);
        KeySet large = inputs.written(4096);
        return Stream.of(
                small("grpc/put-200B", put(small)),
                small("grpc/put-4KB", put(large)),
                small("grpc/swap-4KB", swapOwn(large)),
                large("grpc/txn-128-puts", client -> puts(client, small, 128)),
                small("grpc/put-delete", client -> {
                    client.call(Methods.PUT, small.put(client.number()));
                    delete(client, small.range(client.number(), 1), 1);
                }),
                large("grpc/put-delete-128", client -> {
                    puts(client, small, 128);
                    delete(client, small.range(0, 128), 128);
                }),
                small("grpc/put-watched", watchedPut(small, 1)),
                large("grpc/put-watched-by-100", watchedPut(small, 100)),
                large("grpc/put-100KB", put(inputs.written(100_000))),
                large("grpc/put-1MB", put(inputs.written(1 << 20))).aimingAt(CallTarget.LARGE_PUT),
                large("grpc/put-128-compact", client -> client.call(Methods.COMPACT,
                        CompactionRequest.newBuilder().setPhysical(true)
                                .setRevision(puts(client, small, 128)))));
    }

    private static RangeRequest.Builder anyRange(Client client, KeySet keys, int count) {
        return keys.range(client.pick(keys, count), count);
    }

    static Load.Call list(KeySet keys, int count) {
        return client -> {
            int first = client.pick(keys, count);
            requireKeys(client.call(Methods.RANGE, keys.range(first, count)).getKvsList(),
                    keys, first, count);
        };
    }

    private static Load.Call pages(KeySet keys) {
        return client -> {
            for (int first = 0; first < keys.count(); first += PAGE_KEYS) {
                requireKeys(client.call(Methods.RANGE, keys.range(first, keys.count() - first)
                        .setLimit(PAGE_KEYS)).getKvsList(), keys, first, PAGE_KEYS);
            }
        };
    }

    private static Load.Call stream(KeySet keys, int count) {
        return client -> {
            int first = client.pick(keys, count);
            var stream = client.open(Methods.RANGE_STREAM).sendLast(keys.range(first, count));
            List<KeyValue> found = new ArrayList<>();
            for (var part = stream.next(); part.isPresent(); part = stream.next()) {
                found.addAll(part.get().getRangeResponse().getKvsList());
            }
            requireKeys(found, keys, first, count);
        };
    }

    private static Load.Call largestValue(KeySet keys, int count) {
        return client -> {
            int first = client.pick(keys, count);
            RangeResponse found = client.call(Methods.RANGE, keys.range(first, count).setLimit(1)
                    .setSortTarget(RangeRequest.SortTarget.VALUE)
                    .setSortOrder(RangeRequest.SortOrder.DESCEND));
            requireCount(count, found.getCount(), "counted keys");
            require(found.getKvsCount() == 1 && IntStream.range(first, first + 100).allMatch(
                    key -> ByteString.unsignedLexicographicalComparator()
                            .compare(keys.value(key), found.getKvs(0).getValue()) <= 0),
                    "the largest value");
        };
    }

    private static Load.Call gets(KeySet keys, int count) {
        return client -> {
            int[] picked = IntStream.generate(() -> client.pick(keys, 1)).limit(count).toArray();
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            for (int key : picked) {
                txn.addSuccessBuilder().setRequestRange(keys.range(key, 1));
            }
            TxnResponse found = client.call(Methods.TXN, txn);
            for (int i = 0; i < count; i++) {
                requireKeys(
                        found.getResponses(i).getResponseRange().getKvsList(), keys, picked[i], 1);
            }
        };
    }

    private static Load.Call compare(KeySet keys, int count) {
        return client -> {
            RangeRequest.Builder range = anyRange(client, keys, count);
            require(client.call(Methods.TXN, TxnRequest.newBuilder().addCompare(
                    hasValue(range.getKey(), range.getKey()).setRangeEnd(range.getRangeEnd())
                            .setResult(Compare.CompareResult.NOT_EQUAL))).getSucceeded(),
                    "success");
        };
    }

    private static Compare.Builder hasValue(ByteString key, ByteString value) {
        return Compare.newBuilder().setKey(key).setTarget(Compare.CompareTarget.VALUE)
                .setValue(value);
    }

    /// Replaces a value by itself, so that the reads of later rows still find it.
    private static Load.Call swap(KeySet keys) {
        return client -> swap(client, keys, client.pick(keys, 1));
    }

    /// Each client swaps one key, whose value therefore stays in the cache.
    private static Load.Call swapOwn(KeySet keys) {
        return client -> {
            client.kept(() -> {
                client.call(Methods.PUT, keys.put(client.number()));
                return () -> { };
            });
            swap(client, keys, client.number());
        };
    }

    private static void swap(Client client, KeySet keys, int key) throws InterruptedException {
        require(client.call(Methods.TXN, TxnRequest.newBuilder()
                .addCompare(hasValue(keys.key(key), keys.value(key)))
                .addSuccess(RequestOp.newBuilder().setRequestPut(keys.put(key)))).getSucceeded(),
                "success");
    }

    private static Load.Call put(KeySet keys) {
        return client -> require(client.call(Methods.PUT, keys.put(client.pick(keys, 1)))
                .getHeader().getRevision() > 1, "a revision");
    }

    /// Returns the revision of the transaction.
    private static long puts(Client client, KeySet keys, int count) throws InterruptedException {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int key = 0; key < count; key++) {
            txn.addSuccessBuilder().setRequestPut(keys.put(key));
        }
        TxnResponse done = client.call(Methods.TXN, txn);
        requireCount(count, done.getResponsesCount(), "puts");
        return done.getHeader().getRevision();
    }

    private static void delete(Client client, RangeRequest.Builder range, int count)
            throws InterruptedException {
        requireCount(count, client.call(Methods.DELETE, DeleteRangeRequest.newBuilder()
                .setKey(range.getKey()).setRangeEnd(range.getRangeEnd())).getDeleted(),
                "deletions");
    }

    static WatchRequest.Builder watch(RangeRequest.Builder range, long startRevision) {
        return WatchRequest.newBuilder().setCreateRequest(WatchCreateRequest.newBuilder()
                .setKey(range.getKey()).setRangeEnd(range.getRangeEnd())
                .setStartRevision(startRevision));
    }

    private static Load.Call catchUp(KeySet keys, int count) {
        return client -> {
            try (var stream = client.open(Methods.WATCH)) {
                takeEvents(stream.send(watch(anyRange(client, keys, count), 1)), keys, count);
            }
        };
    }

    private static Load.Call watchedPut(KeySet keys, int watchers) {
        return client -> {
            GrpcStream<WatchResponse> stream = client.kept(() -> {
                var opened = client.open(Methods.WATCH);
                for (int i = 0; i < watchers; i++) {
                    require(opened.send(watch(keys.range(client.number(), 1), 0)).take()
                            .getCreated(), "the new watch");
                }
                return opened;
            });
            client.call(Methods.PUT, keys.put(client.number()));
            takeEvents(stream, keys, watchers);
        };
    }

    private static void takeEvents(GrpcStream<WatchResponse> stream, KeySet keys, int count)
            throws InterruptedException {
        long events = 0;
        while (events < count) {
            WatchResponse response = stream.take();
            require(!response.getCanceled() && response.getEventsList().stream().allMatch(
                    event -> event.getKv().getValue().size() >= keys.minBytes()), "its events");
            events += response.getEventsCount();
        }
        requireCount(count, events, "events");
    }

    private static void hash(Client client) throws InterruptedException {
        require(client.call(Methods.HASH_KV, HashKVRequest.newBuilder()).getHash() != 0, "a hash");
    }

    private static Load.Call snapshot(KeySet contained) {
        return client -> {
            var stream = client.open(Methods.SNAPSHOT).sendLast(SnapshotRequest.newBuilder());
            long bytes = 0;
            for (var part = stream.next(); part.isPresent(); part = stream.next()) {
                bytes += part.get().getBlob().size();
            }
            require(bytes > contained.totalBytes(), "a part of the snapshot");
        };
    }
}
