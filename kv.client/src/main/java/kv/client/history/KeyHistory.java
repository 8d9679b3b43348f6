package kv.client.history;

import com.google.protobuf.ByteString;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import kv.api.KvException;
import kv.api.pb.mvccpb.Event;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.call.Caller;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySpace;

/// The changes of one key that the server still has. They begin with the value that the key had at
/// the start, such as the one that a compaction has kept.
///
/// @param changes the newest ones, oldest first
/// @param compacted the revision before which the server has no changes; 0 if it has them all
/// @param omitted whether the server has older changes than these
public record KeyHistory(List<Change> changes, long compacted, boolean omitted) {

    private static final long MAX_BYTES = 4L << 20;

    /// Reads the newest changes of a key in a period, with little memory. The caller blocks.
    ///
    /// @param most the maximum number of changes. Large values end the list earlier
    /// @throws KvException if the server refuses or the timeout has passed
    public static KeyHistory readPage(
            Caller caller, ByteString key, RevisionPeriod period, int most) {
        return read(caller, key, period, most, MAX_BYTES);
    }

    /// Reads the history of a key in a period.
    public static KeyHistory read(Caller caller, ByteString key, RevisionPeriod period, int most) {
        return read(caller, key, period, most, Long.MAX_VALUE);
    }

    private static KeyHistory read(
            Caller caller, ByteString key, RevisionPeriod period, int most, long maxBytes) {
        Deque<Change> changes = new ArrayDeque<>();
        var bytes = new AtomicLong();
        var dropped = new AtomicBoolean();
        long compacted = new PastEvents(caller, KeyRange.key(key), period.to())
                .read(period.from() + 1, false, event -> {
                    changes.add(change(event.getKv(), event.getType() == Event.EventType.DELETE));
                    bytes.addAndGet(changes.getLast().value().size());
                    while (changes.size() > most || changes.size() > 1 && bytes.get() > maxBytes) {
                        bytes.addAndGet(-changes.remove().value().size());
                        dropped.set(true);
                    }
                });
        long start = Math.max(period.from(), compacted);
        if (start > 0 && !dropped.get()) {
            KeyVersions.at(KeySpace.of(caller), key, start).stream()
                    .flatMap(found -> found.getKvsList().stream())
                    .filter(kept -> changes.isEmpty()
                            || kept.getModRevision() < changes.getFirst().revision())
                    .forEach(kept -> changes.addFirst(change(kept, false)));
        }
        int omitted = Math.max(0, changes.size() - most);
        return new KeyHistory(
                changes.stream().skip(omitted).toList(), compacted, dropped.get() || omitted > 0);
    }

    private static Change change(KeyValue state, boolean deleted) {
        return new Change(state.getModRevision(), deleted, state.getValue(), state.getLease());
    }
}
