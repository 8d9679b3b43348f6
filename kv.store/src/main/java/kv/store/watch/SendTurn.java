package kv.store.watch;

import kv.api.spi.memory.MemoryBudget;

/// Makes a watch stream wait until memory for a large response is reserved, before its protocol
/// copies the events. Confined to the hub's event loop.
final class SendTurn {

    /// Responses up to this size reserve memory only while memory is scarce.
    private static final int LARGE_BYTES = 64 << 10;

    private final WatchHub hub;
    private final Runnable granted;
    /// The memory for the next response; null unless the stream is waiting or about to send.
    private MemoryBudget.Reservation reservation;
    private boolean waits;

    /// @param granted sends the response that has waited
    SendTurn(WatchHub hub, Runnable granted) {
        this.hub = hub;
        this.granted = granted;
    }

    /// Whether a response of this size may be sent now. If not, the stream begins to wait for
    /// memory.
    boolean admits(int sizeBytes) {
        MemoryBudget responses = hub.limits().responses();
        if (reservation != null) {
            return !waits;
        }
        if (sizeBytes <= MemoryBudget.FREE_BYTES
                || sizeBytes <= LARGE_BYTES && !responses.scarce()) {
            return true;
        }
        reservation = responses.reservation(this);
        if (!reservation.tryGrow(2L * sizeBytes)) {
            await(true);
            reservation.await(2L * sizeBytes, hub.loop(), this::resume);
        }
        return !waits;
    }

    private void resume() {
        if (waits) {
            await(false);
            granted.run();
            sent();
        }
    }

    private void await(boolean now) {
        waits = now;
        hub.awaitsMemory(now);
    }

    boolean waits() {
        return waits;
    }

    /// Releases the reservation in a later task of the event loop, by when the protocol has counted
    /// the response itself.
    void sent() {
        if (reservation != null && !waits) {
            hub.loop().execute(reservation::close);
            reservation = null;
        }
    }

    void close() {
        if (waits) {
            await(false);
        }
        if (reservation != null) {
            reservation.close();
            reservation = null;
        }
    }
}
