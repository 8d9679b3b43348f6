package kv.plugin.protocol.http2.connection;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.NavigableSet;
import java.util.SequencedSet;
import java.util.TreeSet;

/// The streams of a connection that wait to send a frame. Confined to the connection's event loop.
///
/// Normally they take turns. But if a client asks for more than its link carries, all responses
/// then advance together, and all miss their deadlines. So when a response has been given up, the
/// large responses with deadlines are sent one after the other, the latest deadline first, until no
/// stream waits. The other streams, such as watches, share every second frame.
final class SendOrder {

    private final SequencedSet<Stream> inTurn = new LinkedHashSet<>();
    private final NavigableSet<Stream> byDeadline = new TreeSet<>(
            Comparator.comparingLong(Stream::deadlineNs).thenComparingInt(Stream::id));
    private boolean overloaded;
    private boolean lastWentByDeadline;

    /// Adds a stream that has queued bytes. Returns false if it was waiting already.
    boolean add(Stream stream) {
        if (inTurn.contains(stream) || byDeadline.contains(stream)) {
            return false;
        }
        boolean mayExpire = stream.deadlineNs() != Long.MAX_VALUE
                && stream.sending().bytes() > Limits.FRAME_BYTES;
        return overloaded && mayExpire ? byDeadline.add(stream) : inTurn.add(stream);
    }

    /// Removes a stream that has ended with queued bytes.
    void onGivenUp(Stream stream) {
        inTurn.remove(stream);
        byDeadline.remove(stream);
        overloaded = !isEmpty() && (overloaded || stream.deadlineNs() != Long.MAX_VALUE);
    }

    /// Removes the stream that sends next.
    Stream removeNext() {
        lastWentByDeadline = !byDeadline.isEmpty() && (inTurn.isEmpty() || !lastWentByDeadline);
        Stream next = lastWentByDeadline ? byDeadline.removeLast() : inTurn.removeFirst();
        overloaded &= !isEmpty();
        return next;
    }

    boolean isEmpty() {
        return inTurn.isEmpty() && byDeadline.isEmpty();
    }

    void clear() {
        inTurn.clear();
        byDeadline.clear();
    }
}
