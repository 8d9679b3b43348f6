package kv.plugin.protocol.http2.connection;

import kv.api.spi.memory.MemoryBudget;
import kv.plugin.protocol.http2.header.RequestHead;
import kv.transport.netty.Tally;

/// The receive side of one stream: its flow-control window and the memory of its request. Confined
/// to the connection's event loop.
///
/// A large request is reserved as a whole as soon as its length is known, and only then is the
/// window opened for it. So a request that has memory can always arrive completely.
public final class StreamReceiveState {

    private final Connection connection;
    private final RequestHead head;
    private long promisedBytes;
    /// What the window has gained or lost since the stream began.
    private int windowChange;
    private long unreservedBytes;
    /// Null until the request needs one, and after it was released.
    private MemoryBudget.Reservation reservation;
    private boolean waitsForMemory;
    private boolean served;

    /// @param promisedBytes the value of `content-length`; -1 if there is none
    StreamReceiveState(Connection connection, RequestHead head, long promisedBytes) {
        this.connection = connection;
        this.head = head;
        this.promisedBytes = promisedBytes;
    }

    RequestHead head() {
        return head;
    }

    /// The bytes of the body that `content-length` promises and that have not arrived; -1 if the
    /// request has no such field.
    public long promisedBytes() {
        return promisedBytes;
    }

    /// Counts received bytes of the body against `content-length`.
    ///
    /// @return false if the length of the body does not match `content-length`
    boolean countBodyBytes(int bytes, boolean last) {
        if (promisedBytes < 0) {
            return true;
        }
        promisedBytes -= bytes;
        return last ? promisedBytes == 0 : promisedBytes >= 0;
    }

    /// Counts a DATA frame against the window.
    ///
    /// @return false if the client has exceeded the stream's window, and also the window that it
    ///     may use before it has seen the latest settings
    boolean consumeWindow(int frameBytes) {
        windowChange -= frameBytes;
        return frameBytes == 0
                || connection.inbound().windows().toleratedStreamBytes() + windowChange >= 0;
    }

    /// Enlarges the window once half of it is used, or if it is too small for the expected bytes.
    ///
    /// @return the increment; 0 if there is none
    int enlargeWindow(int expectedBytes) {
        int usual = connection.inbound().windows().streamBytes();
        int windowBytes = usual + windowChange;
        if (waitsForMemory || windowBytes > usual / 2 && windowBytes >= expectedBytes) {
            return 0;
        }
        int increment = Math.max(usual, expectedBytes) - windowBytes;
        windowChange += increment;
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
            waitsForMemory = !made.tryGrow(bytes);
            if (waitsForMemory) {
                made.await(bytes, connection.loop(), () -> onMemoryGranted(made, granted));
            }
        }
        return !waitsForMemory;
    }

    private void onMemoryGranted(MemoryBudget.Reservation made, Runnable granted) {
        if (reservation == made) {
            waitsForMemory = false;
            granted.run();
        }
    }

    /// Whether the request waits for memory.
    public boolean waitsForMemory() {
        return waitsForMemory;
    }

    /// Whether the request's memory reservation has been granted.
    public boolean hasReservation() {
        return reservation != null && !waitsForMemory;
    }

    /// Corrects the reservation, when the request has arrived and its real size is known.
    public void resize(long bytes) {
        reservation.resize(bytes);
    }

    /// Called when the service gets the request, after which its memory no longer depends on the
    /// client's speed.
    public void onServed() {
        served = true;
    }

    /// Releases the memory of the request, or stops waiting for it.
    public void release() {
        if (reservation != null) {
            reservation.close();
            reservation = null;
            waitsForMemory = false;
        }
    }

    /// Whether the request holds memory that other requests wait for, while it still waits for
    /// bytes from its client.
    boolean holdsScarceMemory() {
        return hasReservation() && !served && connection.limits().memory().requests().scarce();
    }

    /// Sets the memory that the request uses without a reservation, besides its header fields.
    ///
    /// @return false if this memory has grown while the unreserved memory of all connections is
    ///     scarce
    boolean setUnreservedBytes(long bytes) {
        long change = bytes - unreservedBytes;
        unreservedBytes += change;
        Tally unread = connection.inbound().unread();
        unread.add(change);
        return change <= 0 || !unread.blocks();
    }

    /// Releases all memory.
    void close() {
        release();
        setUnreservedBytes(0);
    }
}
