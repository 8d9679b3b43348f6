package kv.bench.pods;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.DefragmentRequest;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.SnapshotRequest;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;

/// Fills one member, and sends it the requests that read much. It skips the values in responses,
/// and fails if some are missing. Used by one thread.
final class BulkClient {

    static final int GETS = 2000;

    private static final int BYTES_PER_TXN = 1 << 20;
    private static final int MAX_PUTS_PER_TXN = 128;
    private static final int KEYS_PER_PAGE = 10_000;
    private static final int STREAM_TIMEOUT_MINUTES = 30;

    private final ApiServerConnections connections;
    private final ObjectInventory objects;
    private final int keys;
    private final int valueBytes;
    private long historyRevision;
    private int historyEvents;

    BulkClient(ApiServerConnections connections, int keys, int valueBytes, boolean compressible) {
        this.connections = connections;
        this.objects = ObjectInventory.uniform(keys, valueBytes, compressible);
        this.keys = keys;
        this.valueBytes = valueBytes;
    }

    /// @param mixes how often half of the keys are then updated; every server gets the same halves
    void fill(int mixes, Consumer<String> progress) throws InterruptedException {
        List<Integer> numbers = new ArrayList<>(IntStream.range(0, keys).boxed().toList());
        put(numbers, progress);
        for (int mix = 0; mix < mixes; mix++) {
            Collections.shuffle(numbers, new SplittableRandom(mix));
            put(numbers.subList(0, keys / 2), progress);
            call(GrpcMethods.COMPACT, CompactionRequest.newBuilder()
                    .setRevision(historyRevision - 1).setPhysical(true).build());
        }
    }

    private void put(List<Integer> numbers, Consumer<String> progress) throws InterruptedException {
        historyRevision = awaitRevision() + 1;
        historyEvents = numbers.size();
        new ClusterFiller(connections, objects, progress)
                .create(numbers, Math.clamp(BYTES_PER_TXN / valueBytes, 1, MAX_PUTS_PER_TXN));
    }

    /// Waits for a connection, and returns the member's revision.
    long awaitRevision() throws InterruptedException {
        RangeRequest request = RangeRequest.newBuilder().setKey(objects.key(0)).build();
        return ApiServerConnections.awaitWithRetry(() -> ApiServerConnections.call(
                connections.channelTo(0), GrpcMethods.RANGE, request)).header().getRevision();
    }

    void snapshot() {
        long bytes = sum(GrpcMethods.SNAPSHOT, SnapshotRequest.getDefaultInstance(),
                Integer::intValue, Long.MAX_VALUE);
        require(bytes >= (long) keys * valueBytes, "the snapshot");
    }

    void hash() {
        call(GrpcMethods.HASH_KV, HashKVRequest.getDefaultInstance());
    }

    void defragment() {
        call(GrpcMethods.DEFRAGMENT, DefragmentRequest.getDefaultInstance());
    }

    void list() {
        RangeRequest.Builder request = objects.rangeOfAll().setLimit(KEYS_PER_PAGE);
        long listed = 0;
        ValueSkippingParser.Page page;
        do {
            page = call(GrpcMethods.RANGE, request.build());
            listed += page.rows().stream().filter(objects::hasExpectedSize).count();
            request.setKey(page.rows().getLast().key().concat(ByteString.copyFrom(new byte[1])));
        } while (page.more());
        require(listed == keys, "the list");
    }

    void watchHistory() {
        RangeRequest all = objects.rangeOfAll().build();
        WatchRequest request = WatchRequest.newBuilder().setCreateRequest(
                WatchCreateRequest.newBuilder().setKey(all.getKey()).setRangeEnd(all.getRangeEnd())
                        .setStartRevision(historyRevision).setFragment(true)).build();
        long events = sum(GrpcMethods.WATCH, request, changes -> {
            require(!changes.cancelled(), "the cancelled watch (" + changes.cancelReason() + ")");
            return changes.events().size();
        }, historyEvents);
        require(events >= historyEvents, "the watch");
    }

    void getRandomKeys(long seed) {
        for (int number : new SplittableRandom(seed).ints(GETS, 0, keys).toArray()) {
            RangeRequest request = RangeRequest.newBuilder().setKey(objects.key(number)).build();
            require(call(GrpcMethods.RANGE, request).rows().size() == 1, "a get");
        }
    }

    private <R> R call(MethodDescriptor<MessageLite, R> method, MessageLite request) {
        return ApiServerConnections.call(connections.channelTo(0), method, request).join();
    }

    /// Adds up the sizes of a stream's responses, until it ends or they reach `enough`.
    private <R> long sum(MethodDescriptor<MessageLite, R> method, MessageLite request,
            ToIntFunction<R> size, long enough) {
        CompletableFuture<Long> result = new CompletableFuture<>();
        ClientCall<MessageLite, R> call = connections.channelTo(0).newCall(method,
                CallOptions.DEFAULT.withDeadlineAfter(STREAM_TIMEOUT_MINUTES, TimeUnit.MINUTES));
        call.start(new ClientCall.Listener<>() {
            private long total;

            @Override
            public void onMessage(R response) {
                total += size.applyAsInt(response);
                if (total >= enough) {
                    result.complete(total);
                }
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
                if (status.isOk()) {
                    result.complete(total);
                } else {
                    result.completeExceptionally(Objects.requireNonNullElse(
                            status.getCause(), status.asRuntimeException()));
                }
            }
        }, new Metadata());
        call.request(Integer.MAX_VALUE);
        call.sendMessage(request);
        if (method.getType().clientSendsOneMessage()) {
            call.halfClose();
        }
        long sum = result.join();
        call.cancel("all has arrived", null);
        return sum;
    }

    private static void require(boolean complete, String what) {
        if (!complete) {
            throw new IllegalStateException(what + " is incomplete");
        }
    }
}
