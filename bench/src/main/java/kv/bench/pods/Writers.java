package kv.bench.pods;

import io.grpc.ManagedChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import kv.api.pb.mvccpb.KeyValue;
import kv.bench.kube.Tally;

/// Sends conditional updates: two of node leases for each update of a pod. Runs on the connections'
/// event loop, so that no write wakes another thread.
final class Writers {

    static final int COUNT = 96;

    private static final int POD_EVERY = 3;
    private static final long AFTER_FAILURE_MS = 100;

    private final Connections connections;
    private final Inventory leases;
    private final Inventory pods;
    private final Tally tally;
    private final long everyNs;
    private final long startNs = System.nanoTime();
    private final Future<?> timer;
    private final CompletableFuture<Void> drained = new CompletableFuture<>();
    private long sent;
    private int inFlight;
    private boolean stopped;
    private volatile long revision;

    /// Starts to write.
    ///
    /// @param rate writes a second; 0 for as many as possible
    Writers(Connections connections, Inventory leases, Inventory pods, Tally tally, int rate) {
        this.connections = connections;
        this.leases = leases;
        this.pods = pods;
        this.tally = tally;
        this.everyNs = rate == 0 ? 0 : TimeUnit.SECONDS.toNanos(1) / rate;
        this.timer = rate == 0 ? connections.loop().submit(this::sendDue) : connections.loop()
                .scheduleAtFixedRate(this::sendDue, 0, everyNs, TimeUnit.NANOSECONDS);
    }

    /// Sends the writes that are due. At a fixed rate, the latency of a write that waits for the
    /// in-flight limit counts from its scheduled time.
    private void sendDue() {
        long now = System.nanoTime();
        while (!stopped && inFlight < COUNT && startNs + sent * everyNs <= now) {
            Inventory kind = sent % POD_EVERY == 0 ? pods : leases;
            write(kind, kind.take(), everyNs == 0 ? now : startNs + sent * everyNs);
            sent++;
            inFlight++;
        }
        if (stopped && inFlight == 0) {
            drained.complete(null);
        }
    }

    private void write(Inventory kind, int number, long dueNs) {
        // Shift the round-robin, or one of three members would get all pod updates.
        ManagedChannel channel = connections.pick(sent + sent / POD_EVERY);
        Connections.call(channel, Rpc.TXN, kind.update(number)).whenCompleteAsync((txn, error) -> {
            if (error != null) {
                kind.failed(number);
                tally.failed(error);
                connections.loop().schedule(this::release, AFTER_FAILURE_MS, TimeUnit.MILLISECONDS);
            } else if (txn.getSucceeded()) {
                kind.written(number, txn.getHeader().getRevision());
                revision = Math.max(revision, txn.getHeader().getRevision());
                tally.written(dueNs);
                release();
            } else {
                kind.found(number, txn.getResponses(0).getResponseRange().getKvsList().stream()
                        .mapToLong(KeyValue::getModRevision).sum());
                write(kind, number, dueNs);
            }
        }, connections.loop());
    }

    private void release() {
        inFlight--;
        sendDue();
    }

    /// The highest acknowledged revision; 0 until a write has been acknowledged.
    long revision() {
        return revision;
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
