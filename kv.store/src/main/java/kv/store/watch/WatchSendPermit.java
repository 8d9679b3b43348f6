package kv.store.watch;

import kv.api.spi.memory.MemoryBudget;

/// Makes a watch stream wait until memory for a large response is reserved, before its protocol
/// copies the events. Confined to the hub's event loop.
final class WatchSendPermit {

    /// Responses up to this size reserve memory only while memory is scarce.
    private static final int LARGE_BYTES = 64 << 10;

    private final WatchHub hub;
    private final Runnable onGranted;
    /// The memory for the next response; null unless the stream is waiting or about to send.
    private MemoryBudget.Reservation reservation;
    private boolean waiting;

    /// @param onGranted sends the response that has waited
    WatchSendPermit(WatchHub hub, Runnable onGranted) {
        this.hub = hub;
        this.onGranted = onGranted;
    }

    /// Whether a response of this size may be sent now. If not, the stream begins to wait for
    /// memory.
    boolean tryAcquire(int sizeBytes) {
        MemoryBudget responses = hub.limits().responses();
        if (reservation != null) {
            return !waiting;
        }
        if (sizeBytes <= MemoryBudget.FREE_BYTES
                || sizeBytes <= LARGE_BYTES && !responses.scarce()) {
            return true;
        }
        reservation = responses.reservation(this);
        if (!reservation.tryGrow(2L * sizeBytes)) {
            setWaiting(true);
            reservation.await(2L * sizeBytes, hub.loop(), this::resume);
        }
        return !waiting;
    }

    private void resume() {
        if (waiting) {
            setWaiting(false);
            onGranted.run();
            onSent();
        }
    }

    private void setWaiting(boolean now) {
        waiting = now;
        hub.awaitsMemory(now);
    }

    boolean isWaiting() {
        return waiting;
    }

    /// Releases the reservation in a later task of the event loop, by when the protocol has counted
    /// the response itself.
    void onSent() {
        if (reservation != null && !waiting) {
            hub.loop().execute(reservation::close);
            reservation = null;
        }
    }

    void close() {
        if (waiting) {
            setWaiting(false);
        }
        if (reservation != null) {
            reservation.close();
            reservation = null;
        }
    }
}
