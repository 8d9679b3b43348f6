package kv.bench.pods;

import io.grpc.ManagedChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import kv.api.pb.mvccpb.KeyValue;
import kv.bench.kube.LatencyRecorder;

/// Sends conditional updates: two of node leases for each update of a pod. Runs on the connections'
/// event loop, so that no write wakes another thread.
final class UpdateSender {

    static final int MAX_IN_FLIGHT = 96;

    private static final int WRITES_PER_POD_WRITE = 3;
    private static final long FAILURE_BACKOFF_MS = 100;

    private final ApiServerConnections connections;
    private final ObjectInventory leases;
    private final ObjectInventory pods;
    private final LatencyRecorder recorder;
    private final long intervalNs;
    private final long startNs = System.nanoTime();
    private final Future<?> timer;
    private final CompletableFuture<Void> drained = new CompletableFuture<>();
    private long sentCount;
    private int inFlightCount;
    private boolean stopped;
    private volatile long acknowledgedRevision;

    /// Starts to write.
    ///
    /// @param rate writes a second; 0 for as many as possible
    UpdateSender(ApiServerConnections connections, ObjectInventory leases, ObjectInventory pods,
            LatencyRecorder recorder, int rate) {
        this.connections = connections;
        this.leases = leases;
        this.pods = pods;
        this.recorder = recorder;
        this.intervalNs = rate == 0 ? 0 : TimeUnit.SECONDS.toNanos(1) / rate;
        this.timer = rate == 0 ? connections.loop().submit(this::sendDue) : connections.loop()
                .scheduleAtFixedRate(this::sendDue, 0, intervalNs, TimeUnit.NANOSECONDS);
    }

    /// Sends the writes that are due. At a fixed rate, the latency of a write that waits for the
    /// in-flight limit counts from its scheduled time.
    private void sendDue() {
        long now = System.nanoTime();
        while (!stopped && inFlightCount < MAX_IN_FLIGHT
                && startNs + sentCount * intervalNs <= now) {
            ObjectInventory kind = sentCount % WRITES_PER_POD_WRITE == 0 ? pods : leases;
            write(kind, kind.reserveRandom(),
                    intervalNs == 0 ? now : startNs + sentCount * intervalNs);
            sentCount++;
            inFlightCount++;
        }
        if (stopped && inFlightCount == 0) {
            drained.complete(null);
        }
    }

    private void write(ObjectInventory kind, int number, long dueNs) {
        // Shift the round-robin, or one of three members would get all pod updates.
        ManagedChannel channel = connections.pick(sentCount + sentCount / WRITES_PER_POD_WRITE);
        var reply =
                ApiServerConnections.call(channel, GrpcMethods.TXN, kind.updateTransaction(number));
        reply.whenCompleteAsync((txn, error) -> {
            if (error != null) {
                kind.onWriteFailure(number);
                recorder.onFailure(error);
                connections.loop()
                        .schedule(this::onWriteEnd, FAILURE_BACKOFF_MS, TimeUnit.MILLISECONDS);
            } else if (txn.getSucceeded()) {
                kind.onWriteAcknowledged(number, txn.getHeader().getRevision());
                acknowledgedRevision =
                        Math.max(acknowledgedRevision, txn.getHeader().getRevision());
                recorder.onSuccess(dueNs);
                onWriteEnd();
            } else {
                kind.onRevisionRead(number, txn.getResponses(0).getResponseRange().getKvsList()
                        .stream().mapToLong(KeyValue::getModRevision).sum());
                write(kind, number, dueNs);
            }
        }, connections.loop());
    }

    private void onWriteEnd() {
        inFlightCount--;
        sendDue();
    }

    /// The highest acknowledged revision; 0 until a write has been acknowledged.
    long acknowledgedRevision() {
        return acknowledgedRevision;
    }

    /// Waits for the writes in flight, and sends no more.
    void stop() {
        timer.cancel(false);
        connections.loop().execute(() -> {
            stopped = true;
            sendDue();
        });
        drained.join();
    }
}
