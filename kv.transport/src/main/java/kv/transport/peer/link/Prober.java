package kv.transport.peer.link;

import io.netty.util.concurrent.ScheduledFuture;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import kv.transport.peer.client.PeerRequest;

/// Probes a peer every four seconds and measures the round-trip time. Any thread may read the
/// result; the state is changed on the peer's home event loop.
final class Prober {

    private static final String PATH = "/raft/probing";
    private static final long INTERVAL_MS = 4_000;
    private static final double NS_PER_SECOND = 1e9;
    private static final int OK = 200;

    private final PeerContext peer;
    private final NewConnectionCheck trial;
    private ScheduledFuture<?> schedule;
    private double latestSeconds = Double.NaN;
    private volatile double seconds = Double.NaN;

    /// @param linked whether messages reach the peer
    Prober(PeerContext peer, BooleanSupplier linked) {
        this.peer = peer;
        this.trial = new NewConnectionCheck(peer, linked);
    }

    NewConnectionCheck trial() {
        return trial;
    }

    void start() {
        schedule = peer.home().scheduleAtFixedRate(
                this::probe, 0, INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    void stop() {
        schedule.cancel(false);
    }

    /// The lower of the last two round-trip times, if the last probe succeeded. A single probe may
    /// have waited for a new connection or a processor.
    OptionalDouble seconds() {
        double now = seconds;
        return Double.isNaN(now) ? OptionalDouble.empty() : OptionalDouble.of(now);
    }

    private void probe() {
        long startNs = System.nanoTime();
        PeerRequest probe = PeerRequest.get(peer.urls().lastReached(), PATH, INTERVAL_MS);
        peer.links().client().ask(probe)
                .whenCompleteAsync((answer, failure) -> {
                    boolean alive = failure == null && answer.status() == OK;
                    measured(alive ? (System.nanoTime() - startNs) / NS_PER_SECOND : Double.NaN);
                }, peer.home());
        trial.onProbe(probe);
    }

    private void measured(double took) {
        seconds = Double.isNaN(latestSeconds) ? took : Math.min(latestSeconds, took);
        latestSeconds = took;
        if (!Double.isNaN(took)) {
            peer.counts().roundTripSeconds().observe(took);
        }
    }
}
