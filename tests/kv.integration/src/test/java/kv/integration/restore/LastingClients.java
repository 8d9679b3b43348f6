package kv.integration.restore;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.net.URI;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.Event;
import kv.api.pb.mvccpb.KeyValue;
import kv.harness.Await;
import kv.harness.RpcClient;

/// A writer, a watcher and a compare-and-swap client of one key. They are never restarted, and know
/// nothing of restores. Each has its own thread.
final class LastingClients implements AutoCloseable {

    static final ByteString KEY = ByteString.copyFromUtf8("key");

    private final RpcClient rpc;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Queue<String> faults = new ConcurrentLinkedQueue<>();
    /// Each version of the key that a put has acknowledged.
    private final Queue<KeyValue> seen = new ConcurrentLinkedQueue<>();
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicLong reloads = new AtomicLong();
    private volatile KeyValue watched = KeyValue.getDefaultInstance();
    private volatile long watchedRevision;
    private volatile boolean running = true;

    LastingClients(URI member) {
        rpc = new RpcClient(member, 2L * Await.TIMEOUT_FACTOR);
        var numbers = new AtomicLong();
        repeat(() -> write(numbers.incrementAndGet()));
        repeat(this::watch);
        repeat(this::swapStaleVersions);
    }

    private void repeat(Runnable call) {
        threads.execute(() -> {
            while (running) {
                try {
                    call.run();
                } catch (StatusRuntimeException unavailable) {
                    rpc.connectNow();
                }
                Await.pause(10);
            }
        });
    }

    private void write(long number) {
        long revision = rpc.put(KEY.toStringUtf8(), Long.toString(number));
        KeyValue last = List.copyOf(seen).stream().reduce(KeyValue.getDefaultInstance(),
                (one, other) -> one.getModRevision() > other.getModRevision() ? one : other);
        if (revision <= last.getModRevision() && numberOf(last) != number) {
            faults.add("put " + number + " got revision " + revision + ", after " + last);
        }
        seen.add(KeyValue.newBuilder().setModRevision(revision)
                .setValue(ByteString.copyFromUtf8(Long.toString(number))).build());
        acknowledged.set(number);
    }

    /// Resumes after the last event, and reads the key again only after `compacted`.
    private void watch() {
        var compacted = new CompletableFuture<Boolean>();
        rpc.<WatchRequest, WatchResponse>stream("etcdserverpb.Watch/Watch",
                new Events(compacted), WatchResponse.getDefaultInstance())
                .onNext(WatchRequest.newBuilder().setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(KEY).setStartRevision(watchedRevision + 1)).build());
        if (compacted.join()) {
            RangeResponse read = rpc.range(RangeRequest.newBuilder().setKey(KEY));
            watched = read.getKvs(0);
            // Until the next put, the key's own revision is a compacted one.
            watchedRevision = read.getHeader().getRevision();
            reloads.incrementAndGet();
        }
    }

    private final class Events implements StreamObserver<WatchResponse> {

        private final CompletableFuture<Boolean> compacted;

        Events(CompletableFuture<Boolean> compacted) {
            this.compacted = compacted;
        }

        @Override
        public void onNext(WatchResponse response) {
            for (Event event : response.getEventsList()) {
                if (event.getKv().getVersion() != watched.getVersion() + 1) {
                    faults.add("the watcher got " + event.getKv() + " after " + watched);
                }
                watched = event.getKv();
                watchedRevision = watched.getModRevision();
            }
            if (response.getCompactRevision() > 0) {
                compacted.complete(true);
            }
        }

        @Override
        public void onError(Throwable failure) {
            compacted.complete(false);
        }

        @Override
        public void onCompleted() {
            compacted.complete(false);
        }
    }

    /// Compares the key with its latest versions. A match must be the very value that was seen.
    private void swapStaleVersions() {
        for (KeyValue version : List.copyOf(seen).reversed().stream().limit(50).toList()) {
            TxnResponse swap = rpc.unary("etcdserverpb.KV/Txn", TxnRequest.newBuilder()
                    .addCompare(Compare.newBuilder().setKey(KEY)
                            .setTarget(Compare.CompareTarget.MOD)
                            .setModRevision(version.getModRevision()))
                    .addSuccess(RequestOp.newBuilder()
                            .setRequestRange(RangeRequest.newBuilder().setKey(KEY)))
                    .addSuccess(RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("swapped"))))
                    .build(), TxnResponse.getDefaultInstance());
            if (swap.getSucceeded() && numberOf(version)
                    != numberOf(swap.getResponses(0).getResponseRange().getKvs(0))) {
                faults.add("a swap that had read " + version + " passed: " + swap);
            }
        }
    }

    static long numberOf(KeyValue version) {
        return version.getValue().isEmpty() ? 0 : Long.parseLong(version.getValue().toStringUtf8());
    }

    /// The number in the newest acknowledged put; each put has a higher one.
    long acknowledged() {
        return acknowledged.get();
    }

    /// The number in the newest value that the watcher knows.
    long watched() {
        return numberOf(watched);
    }

    /// How often the watcher was told `compacted`.
    long reloads() {
        return reloads.get();
    }

    List<String> faults() {
        return List.copyOf(faults);
    }

    @Override
    public void close() {
        running = false;
        rpc.close();
        threads.close();
    }
}
