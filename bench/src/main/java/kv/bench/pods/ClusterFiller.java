package kv.bench.pods;

import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;

/// Fills a cluster with an inventory's objects, as fast as the cluster allows. Used by one thread.
///
/// @param progress receives a line for the user from time to time
record ClusterFiller(ApiServerConnections connections, ObjectInventory inventory,
        Consumer<String> progress) {

    private static final int MAX_IN_FLIGHT = 64;
    private static final long PROGRESS_INTERVAL_NS = TimeUnit.SECONDS.toNanos(15);

    void create(List<Integer> numbers, int perTransaction) throws InterruptedException {
        List<List<Integer>> batches =
                numbers.stream().gather(Gatherers.windowFixed(perTransaction)).toList();
        ArrayDeque<CompletableFuture<TxnResponse>> replies = new ArrayDeque<>();
        long reportedNs = System.nanoTime();
        for (int done = 0; done < batches.size(); done++) {
            while (replies.size() < Math.min(MAX_IN_FLIGHT, batches.size() - done)) {
                int next = done + replies.size();
                replies.add(ApiServerConnections.call(connections.pick(next), GrpcMethods.TXN,
                        putTransaction(batches.get(next))));
            }
            long revision =
                    awaitOrRetry(replies.remove(), batches.get(done)).getHeader().getRevision();
            batches.get(done).forEach(number -> inventory.onWriteAcknowledged(number, revision));
            if (System.nanoTime() - reportedNs > PROGRESS_INTERVAL_NS) {
                reportedNs = System.nanoTime();
                progress.accept("  filling: " + done * perTransaction + " of " + numbers.size());
            }
        }
    }

    private TxnRequest putTransaction(List<Integer> batch) {
        return TxnRequest.newBuilder().addAllSuccess(batch.stream().map(inventory::put).toList())
                .build();
    }

    private TxnResponse awaitOrRetry(CompletableFuture<TxnResponse> reply, List<Integer> batch)
            throws InterruptedException {
        try {
            return reply.join();
        } catch (CompletionException failure) {
            batch.forEach(inventory::onWriteFailure);
            return connections.callWithRetry(GrpcMethods.TXN, putTransaction(batch));
        }
    }
}
