package kv.plugin.protocol.http2.connection;

import kv.api.spi.memory.MemoryBudget;
import kv.transport.netty.Tally;

/// The receive side of one stream: its flow-control window and the memory of its request. Confined
/// to the connection's event loop.
///
/// A large request is reserved as a whole as soon as its length is known, and only then is the
/// window opened for it. So a request that has memory can always arrive completely.
public final class Receiving {

    private final Connection connection;
    private final long headBytes;
    private long promisedBytes;
    private int window;
    private long keptBytes;
    /// Null until the request needs one, and after it was released.
    private MemoryBudget.Reservation reservation;
    private boolean waits;
    private boolean served;

    /// @param headBytes memory of large header fields
    /// @param promisedBytes the value of `content-length`; -1 if there is none
    Receiving(Connection connection, long headBytes, long promisedBytes) {
        this.connection = connection;
        this.headBytes = headBytes;
        this.promisedBytes = promisedBytes;
        window = connection.limits().streamWindowBytes();
    }

    /// The bytes of the body that `content-length` promises and that have not arrived; -1 if the
    /// request has no such field.
    public long promisedBytes() {
        return promisedBytes;
    }

    /// Counts received bytes of the body against `content-length`.
    ///
    /// @return false if the length of the body does not match `content-length`
    boolean arrived(int bytes, boolean last) {
        if (promisedBytes < 0) {
            return true;
        }
        promisedBytes -= bytes;
        return last ? promisedBytes == 0 : promisedBytes >= 0;
    }

    /// Counts a DATA frame against the window.
    ///
    /// @return false if the client has exceeded the stream's window, and also the default window
    ///     that it may use before it has seen the settings
    boolean take(int frameBytes) {
        window -= frameBytes;
        int usual = connection.limits().streamWindowBytes();
        return window >= Math.min(0, usual - Limits.DEFAULT_WINDOW_BYTES);
    }

    /// Enlarges the window once half of it is used, or if it is too small for the expected bytes.
    ///
    /// @return the increment; 0 if there is none
    int enlarge(int expectedBytes) {
        int usual = connection.limits().streamWindowBytes();
        if (waits || window > usual / 2 && window >= expectedBytes) {
            return 0;
        }
        int increment = Math.max(usual, expectedBytes) - window;
        window += increment;
        return increment;
    }

    /// Reserves memory for the request, unless it already has a reservation.
    ///
    /// @param granted called on the event loop if the request had to wait, unless the stream has
    ///     ended by then
    /// @return false if the request must wait
    public boolean reserve(long bytes, Runnable granted) {
        if (reservation == null) {
            MemoryBudget.Reservation made =
                    connection.limits().memory().requests().reservation(connection);
            reservation = made;
            waits = !made.tryGrow(bytes);
            if (waits) {
                made.await(bytes, connection.loop(), () -> resume(made, granted));
            }
        }
        return !waits;
    }

    private void resume(MemoryBudget.Reservation made, Runnable granted) {
        if (reservation == made) {
            waits = false;
            granted.run();
        }
    }

    /// Whether the request waits for memory.
    public boolean waits() {
        return waits;
    }

    /// Whether the request's memory reservation has been granted.
    public boolean reserved() {
        return reservation != null && !waits;
    }

    /// Corrects the reservation, when the request has arrived and its real size is known.
    public void resize(long bytes) {
        reservation.resize(bytes);
    }

    /// Called when the service gets the request, after which its memory no longer depends on the
    /// client's speed.
    public void served() {
        served = true;
    }

    /// Releases the memory of the request, or stops waiting for it.
    public void release() {
        if (reservation != null) {
            reservation.close();
            reservation = null;
            waits = false;
        }
    }

    /// Whether the request holds memory that other requests wait for, while it still waits for
    /// bytes from its client.
    boolean blocks() {
        return reserved() && !served && connection.limits().memory().requests().scarce();
    }

    /// Sets the memory that the request uses without a reservation, besides its header fields.
    ///
    /// @return false if this memory has grown while the unreserved memory of all connections is
    ///     scarce
    boolean keep(long bytes) {
        long change = headBytes + bytes - keptBytes;
        keptBytes += change;
        Tally unread = connection.inbound().unread();
        unread.add(change);
        return change <= 0 || !unread.blocks();
    }

    /// Releases all memory.
    void close() {
        release();
        keep(-headBytes);
    }
}
