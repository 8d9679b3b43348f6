package kv.plugin.protocol.http2.connection;

import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;

/// The streams of a connection that wait to send a frame. Confined to the connection's event loop.
///
/// Normally they take turns. But if a client asks for more than its link carries, all responses
/// then advance together, and all miss their deadlines. So when a response has been given up, the
/// large responses with deadlines are sent one after the other, the latest deadline first, until no
/// stream waits. The other streams, such as watches, share every second frame.
///
/// A new response does not interrupt the one that is being sent: in an overload, one arrives before
/// any can end.
final class SendOrder {

    private final ShrinkingMap<Stream, Stream> inTurn = new ShrinkingMap<>();
    private final NavigableSet<Stream> byDeadline = new TreeSet<>(
            Comparator.comparingLong(Stream::deadlineNs).thenComparingInt(Stream::id));
    /// The response of `byDeadline` that goes first whenever it has bytes; null if none.
    private Stream current;
    private boolean overloaded;
    private boolean lastWentByDeadline;

    /// Adds a stream that has queued bytes. Returns false if it was waiting already.
    boolean add(Stream stream) {
        if (inTurn.get(stream) != null || byDeadline.contains(stream)) {
            return false;
        }
        if (overloaded && mayExpire(stream)) {
            byDeadline.add(stream);
        } else {
            inTurn.put(stream, stream);
        }
        return true;
    }

    private static boolean mayExpire(Stream stream) {
        return stream.deadlineNs() != Long.MAX_VALUE
                && stream.sending().bytes() > Limits.FRAME_BYTES;
    }

    /// Removes a stream that has ended. If it still has queued bytes, it was given up.
    void onEnd(Stream stream) {
        if (stream == current) {
            current = null;
        }
        if (stream.sending().isEmpty()) {
            return;
        }
        inTurn.remove(stream);
        byDeadline.remove(stream);
        if (!overloaded && stream.deadlineNs() != Long.MAX_VALUE) {
            overloaded = true;
            inTurn.values().stream().filter(SendOrder::mayExpire).forEach(byDeadline::add);
            byDeadline.forEach(inTurn::remove);
        }
        overloaded &= !isEmpty();
    }

    /// Removes the stream that sends next.
    Stream removeNext() {
        lastWentByDeadline = !byDeadline.isEmpty() && (inTurn.isEmpty() || !lastWentByDeadline);
        Stream next = lastWentByDeadline ? removeByDeadline() : inTurn.removeFirst();
        overloaded &= !isEmpty();
        return next;
    }

    private Stream removeByDeadline() {
        if (current == null) {
            current = byDeadline.last();
        }
        return byDeadline.remove(current) ? current : byDeadline.removeLast();
    }

    boolean isEmpty() {
        return inTurn.isEmpty() && byDeadline.isEmpty();
    }

    void clear() {
        inTurn.clear();
        byDeadline.clear();
    }
}
