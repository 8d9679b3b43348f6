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
import kv.bench.kube.Tally;
import kv.bench.load.LoadResult;

/// The writes, watches, lists and compactions that three Kubernetes API servers send to a cluster.
/// The load can stop and start again; the compaction period counts only the time in which it runs.
/// Used by one thread.
final class PodLoad {

    /// The rate that means "as fast as possible": each response triggers the next write.
    static final int HIGHEST = 0;

    private static final int PAGE = 10_000;
    /// Pods in each transaction while filling. Larger transactions would cost etcd many gigabytes,
    /// because it keeps its last 5,000 log entries in memory.
    private static final int PODS_PER_TXN = 8;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Connections connections;
    private final Inventory leases = Inventory.leases();
    private final Inventory pods;
    private final int periodS;
    private final Tally tally = new Tally();
    private List<CacheWatch> watches = List.of();
    private Writers writers;
    private long second;
    private long compacted;
    private long compactAt;

    /// @param periodS seconds between compactions
    PodLoad(Connections connections, int pods, PodSizes sizes, int periodS) {
        this.connections = connections;
        this.pods = Inventory.pods(pods, sizes);
        this.periodS = periodS;
    }

    /// Creates the objects that are missing in the cluster. The leases come last and one by one,
    /// which pushes the pods' large log entries out of the members' memory.
    void fill(Consumer<String> progress) throws InterruptedException {
        new Filling(connections, pods, progress)
                .create(pods.adopt(list(pods, 0, true)), PODS_PER_TXN);
        new Filling(connections, leases, progress).create(leases.adopt(list(leases, 0, true)), 1);
    }

    /// Waits until a member serves a linearizable read.
    ResponseHeader read(int member) throws InterruptedException {
        return range(member, RangeRequest.newBuilder().setKey(pods.key(0)).build()).header();
    }

    private Skim.Page range(int member, RangeRequest request) throws InterruptedException {
        return Connections.insist(
                () -> Connections.call(connections.to(member), Rpc.RANGE, request));
    }

    /// Compacts the key history to the length that it would have at `rate` writes a second, so that
    /// the next compactions do not pay for an earlier, faster load.
    void trimHistory(int rate) throws InterruptedException {
        long kept = (long) rate * periodS;
        compactAt = read(0).getRevision() - kept;
        compact(compactAt - kept, true).join();
    }

    /// Starts the watches and the writers.
    void start(int rate) throws InterruptedException {
        if (rate < 0) {
            throw new IllegalArgumentException("--rate must not be negative");
        }
        connections.reconnect();
        long revision = read(0).getRevision();
        watches = IntStream.range(0, Connections.API_SERVERS)
                .mapToObj(number -> new CacheWatch(connections, number, revision)).toList();
        second = 0;
        tally.next();
        writers = new Writers(connections, leases, pods, tally, rate);
    }

    /// Lets the load run for `seconds`. Each compaction period begins with its compaction, so that
    /// a measurement of the period includes that work.
    void run(int seconds) throws InterruptedException {
        for (int i = 0; i < seconds; i++) {
            if (second++ % periodS == 0) {
                compact(compactAt, false);
                compactAt = Math.max(writers.revision(), watches.getFirst().events().revision());
            }
            TimeUnit.SECONDS.sleep(1);
        }
    }

    private CompletableFuture<?> compact(long revision, boolean physical) {
        if (revision <= compacted) {
            return CompletableFuture.completedFuture(null);
        }
        compacted = revision;
        return Connections.call(connections.pick(0), Rpc.COMPACT,
                CompactionRequest.newBuilder().setRevision(revision).setPhysical(physical).build())
                .exceptionally(failure -> {
                    tally.failed(new IllegalStateException("a compaction: " + failure));
                    return null;
                });
    }

    /// Returns the results of the writes since the previous call, or since the start.
    LoadResult window() {
        return tally.next().writes();
    }

    /// Stops the writes and waits for their watch events. Fails if a write or an event is lost, or
    /// a watcher was cancelled.
    void finish() throws InterruptedException {
        writers.stop();
        try {
            for (CacheWatch watch : watches) {
                watch.events().await(writers.revision(), PATIENCE);
            }
        } finally {
            abandon();
        }
        leases.verify();
        pods.verify();
    }

    /// Ends the writes and the watches, if they run.
    void abandon() {
        if (writers != null) {
            writers.stop();
        }
        watches.forEach(CacheWatch::close);
        watches = List.of();
    }

    /// Lists all pods with their values, and fails unless each has its latest revision and its
    /// size.
    void listPods() throws InterruptedException {
        List<Skim.Row> rows = list(pods, 0, false);
        if (!rows.stream().allMatch(pods::hasItsSize)) {
            throw new IllegalStateException("a list has a value of the wrong size");
        }
        pods.verify(rows);
    }

    /// Fails unless a member has the latest acknowledged revision of each object.
    void verify(int member) throws InterruptedException {
        leases.verify(list(leases, member, true));
        pods.verify(list(pods, member, true));
    }

    private List<Skim.Row> list(Inventory kind, int member, boolean keysOnly)
            throws InterruptedException {
        RangeRequest.Builder request = kind.all().setLimit(PAGE).setKeysOnly(keysOnly);
        Skim.Page page = range(member, request.build());
        request.setRevision(page.header().getRevision());
        List<Skim.Row> rows = new ArrayList<>(page.rows());
        while (page.more()) {
            request.setKey(rows.getLast().key().concat(ByteString.copyFrom(new byte[1])));
            page = range(member, request.build());
            rows.addAll(page.rows());
        }
        return rows;
    }
}
