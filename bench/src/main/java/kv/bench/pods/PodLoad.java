package kv.bench.pods;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.bench.kube.LatencyRecorder;
import kv.bench.load.LoadResult;

/// The writes, watches, lists and compactions that three Kubernetes API servers send to a cluster.
/// The load can stop and start again; the compaction period counts only the time in which it runs.
/// Used by one thread.
final class PodLoad {

    /// The rate that means "as fast as possible": each response triggers the next write.
    static final int UNLIMITED_RATE = 0;

    private static final int KEYS_PER_PAGE = 10_000;
    /// Pods in each transaction while filling. Larger transactions would cost etcd many gigabytes,
    /// because it keeps its last 5,000 log entries in memory.
    private static final int PODS_PER_TXN = 8;
    private static final Duration EVENT_TIMEOUT = Duration.ofMinutes(2);

    private final ApiServerConnections connections;
    private final ObjectInventory leases;
    private final ObjectInventory pods;
    private final int compactionPeriodSeconds;
    private final LatencyRecorder recorder = new LatencyRecorder();
    private List<ApiServerWatch> watches = List.of();
    private UpdateSender writers;
    private long elapsedSeconds;
    private long compactedRevision;
    private long nextCompactionRevision;

    /// All objects of one kind at a revision.
    record Listing(ObjectInventory kind, long revision, List<ValueSkippingParser.Row> rows) {

        /// Fails unless the list has the writes up to its revision. The load must have stopped.
        void verify() {
            kind.verifyAt(revision, rows);
        }
    }

    /// @param compactionPeriodSeconds seconds between compactions
    PodLoad(ApiServerConnections connections, int pods, PodSizes sizes,
            int compactionPeriodSeconds) {
        this(connections, ObjectInventory.pods(pods, sizes),
                ObjectInventory.leases(ObjectInventory.NODE_COUNT), compactionPeriodSeconds);
    }

    PodLoad(ApiServerConnections connections, ObjectInventory pods, ObjectInventory leases,
            int compactionPeriodSeconds) {
        this.connections = connections;
        this.pods = pods;
        this.leases = leases;
        this.compactionPeriodSeconds = compactionPeriodSeconds;
    }

    /// Creates the objects that are missing in the cluster. The leases come last and one by one,
    /// which pushes the pods' large log entries out of the members' memory.
    void fill(Consumer<String> progress) throws InterruptedException {
        new ClusterFiller(connections, pods, progress)
                .create(pods.adopt(list(pods, 0, true).rows()), PODS_PER_TXN);
        new ClusterFiller(connections, leases, progress)
                .create(leases.adopt(list(leases, 0, true).rows()), 1);
    }

    /// Waits until a member serves a linearizable read.
    ResponseHeader awaitRead(int member) throws InterruptedException {
        return range(member, RangeRequest.newBuilder().setKey(pods.key(0)).build()).header();
    }

    private ValueSkippingParser.Page range(int member, RangeRequest request)
            throws InterruptedException {
        return ApiServerConnections.awaitWithRetry(() -> ApiServerConnections.call(
                connections.channelTo(member), GrpcMethods.RANGE, request));
    }

    /// Compacts the key history to the length that it would have at `rate` writes a second, so that
    /// the next compactions do not pay for an earlier, faster load.
    void trimHistory(int rate) throws InterruptedException {
        long kept = (long) rate * compactionPeriodSeconds;
        nextCompactionRevision = awaitRead(0).getRevision() - kept;
        compact(nextCompactionRevision - kept, true).join();
    }

    /// Starts the watches and the writers.
    void start(int rate) throws InterruptedException {
        if (rate < 0) {
            throw new IllegalArgumentException("--rate must not be negative");
        }
        connections.reconnect();
        long revision = awaitRead(0).getRevision();
        watches = IntStream.range(0, ApiServerConnections.API_SERVER_COUNT)
                .mapToObj(number -> new ApiServerWatch(connections, number, revision)).toList();
        elapsedSeconds = 0;
        recorder.takeWindow();
        writers = new UpdateSender(connections, leases, pods, recorder, rate);
    }

    /// Lets the load run for `seconds`. Each compaction period begins with its compaction, so that
    /// a measurement of the period includes that work.
    void run(int seconds) throws InterruptedException {
        for (int i = 0; i < seconds; i++) {
            if (elapsedSeconds++ % compactionPeriodSeconds == 0) {
                compact(nextCompactionRevision, false);
                nextCompactionRevision = Math.max(writers.acknowledgedRevision(),
                        watches.getFirst().checker().lastRevision());
            }
            TimeUnit.SECONDS.sleep(1);
        }
    }

    private CompletableFuture<?> compact(long revision, boolean physical) {
        if (revision <= compactedRevision) {
            return CompletableFuture.completedFuture(null);
        }
        compactedRevision = revision;
        return ApiServerConnections.call(connections.pick(0), GrpcMethods.COMPACT,
                CompactionRequest.newBuilder().setRevision(revision).setPhysical(physical).build())
                .exceptionally(failure -> {
                    recorder.onFailure(new IllegalStateException("a compaction: " + failure));
                    return null;
                });
    }

    /// Returns the results of the writes since the previous call, or since the start.
    LoadResult takeWindow() {
        return recorder.takeWindow().writes();
    }

    /// Stops the writes and waits for their watch events. Fails if a write or an event is lost, or
    /// a watcher was cancelled.
    void stopAndVerify() throws InterruptedException {
        writers.stop();
        try {
            for (ApiServerWatch watch : watches) {
                watch.checker().awaitAndVerify(writers.acknowledgedRevision(), EVENT_TIMEOUT);
            }
        } finally {
            stop();
        }
        leases.verify();
        pods.verify();
    }

    /// Ends the writes and the watches, if they run.
    void stop() {
        if (writers != null) {
            writers.stop();
        }
        watches.forEach(ApiServerWatch::close);
        watches = List.of();
    }

    /// Lists all pods with their values, and fails unless each has its latest revision and its
    /// size.
    void listPods() throws InterruptedException {
        pods.verify(listValues(pods).rows());
    }

    /// Lists objects with their values, and fails unless each has its size. Writes may go on
    /// meanwhile, but no compaction begins, because it could remove the list's revision.
    Listing listValues(ObjectInventory kind) throws InterruptedException {
        Listing listing = list(kind, 0, false);
        if (!listing.rows().stream().allMatch(kind::hasExpectedSize)) {
            throw new IllegalStateException("a list has a value of the wrong size");
        }
        return listing;
    }

    /// Fails unless a member has the latest acknowledged revision of each object.
    void verify(int member) throws InterruptedException {
        leases.verify(list(leases, member, true).rows());
        pods.verify(list(pods, member, true).rows());
    }

    private Listing list(ObjectInventory kind, int member, boolean keysOnly)
            throws InterruptedException {
        RangeRequest.Builder request =
                kind.rangeOfAll().setLimit(KEYS_PER_PAGE).setKeysOnly(keysOnly);
        ValueSkippingParser.Page page = range(member, request.build());
        request.setRevision(page.header().getRevision());
        List<ValueSkippingParser.Row> rows = new ArrayList<>(page.rows());
        while (page.more()) {
            request.setKey(rows.getLast().key().concat(ByteString.copyFrom(new byte[1])));
            page = range(member, request.build());
            rows.addAll(page.rows());
        }
        return new Listing(kind, request.getRevision(), rows);
    }
}
