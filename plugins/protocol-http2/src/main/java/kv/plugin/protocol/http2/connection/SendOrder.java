package kv.plugin.protocol.http2.connection;

import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;
import kv.api.shedding.ServiceOrder;
import kv.api.shedding.ServiceOrder.Waiting;

/// The streams of a connection that wait to send a frame. Confined to the connection's event loop.
///
/// They take turns. But responses that advance together also miss their deadlines together. So when
/// time is short, large responses with deadlines pass their turns to the one that [ServiceOrder]
/// chooses. That one keeps them to its end: in an overload, a newer one arrives before any can end.
final class SendOrder {

    /// A response keeps its turn if the chosen one has this many times as much left to send.
    private static final int MAX_SIZE_RATIO = 8;
    private static final Comparator<Waiting<Stream>> CHOSEN_THEN_BY_DEADLINE = Comparator
            .comparing((Waiting<Stream> entry) -> !entry.request().sending().chosen)
            .thenComparingLong(entry -> entry.request().deadlineNs())
            .thenComparingLong(Waiting::arrival);

    private final ShrinkingMap<Stream, Stream> inTurn = new ShrinkingMap<>();
    /// The large responses with deadlines among `inTurn`.
    private final NavigableSet<Waiting<Stream>> large = new TreeSet<>(CHOSEN_THEN_BY_DEADLINE);
    private final ServiceOrder<Stream> order;

    SendOrder(long nowNs) {
        order = new ServiceOrder<>(Stream::unsentBytes, nowNs);
    }

    /// Adds a stream that has queued bytes. Returns false if it was waiting already.
    boolean add(Stream stream, long nowNs) {
        Sending sending = stream.sending();
        if (sending.entry == null && stream.deadlineNs() != Long.MAX_VALUE && !stream.endless()
                && stream.unsentBytes() > Limits.FRAME_BYTES) {
            sending.entry = order.onArrival(stream, stream.deadlineNs(), nowNs);
        }
        if (sending.entry != null) {
            large.add(sending.entry);
        }
        return inTurn.put(stream, stream) == null;
    }

    /// Removes the stream that sends next.
    Stream removeNext(long nowNs) {
        Stream next = inTurn.removeFirst();
        Stream chosen = next.sending().entry == null ? next : choose(next, nowNs);
        if (chosen != next && chosen.unsentBytes() < MAX_SIZE_RATIO * next.unsentBytes()) {
            inTurn.put(next, next);
            next = chosen;
        }
        remove(next);
        return next;
    }

    private Stream choose(Stream inItsTurn, long nowNs) {
        if (!large.first().request().sending().chosen) {
            if (order.hasSlack(large, nowNs)) {
                return inItsTurn;
            }
            Waiting<Stream> entry = order.next(large, nowNs);
            large.remove(entry);
            entry.request().sending().chosen = true;
            large.add(entry);
        }
        return large.first().request();
    }

    void onSent(Stream stream, int bytes) {
        order.onProgress(stream.sending().entry == null ? 0 : bytes);
    }

    /// Removes a stream that has ended. If it has unsent bytes, it was given up.
    void onEnd(Stream stream) {
        if (stream.unsentBytes() > 0) {
            remove(stream);
            order.onGivenUp();
        }
    }

    private void remove(Stream stream) {
        inTurn.remove(stream);
        if (stream.sending().entry != null) {
            large.remove(stream.sending().entry);
        }
    }

    boolean isEmpty() {
        return inTurn.isEmpty();
    }

    void clear() {
        inTurn.clear();
        large.clear();
    }
}
