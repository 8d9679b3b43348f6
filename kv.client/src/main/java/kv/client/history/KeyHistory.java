package kv.client.history;

import com.google.protobuf.ByteString;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import kv.api.KvException;
import kv.api.pb.mvccpb.Event;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.ClientCall;
import kv.api.service.Services;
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

    /// Reads the whole history of a key. The caller blocks.
    ///
    /// @param call creates the context of a call, with a timeout and the user's token
    /// @param most the maximum number of changes
    /// @throws KvException if the server refuses or the timeout has passed
    public static KeyHistory read(
            Services services, Supplier<ClientCall> call, ByteString key, int most) {
        return read(new Caller(services, call), key, RevisionPeriod.ALL, most);
    }

    /// Reads the history of a key in a period.
    public static KeyHistory read(Caller caller, ByteString key, RevisionPeriod period, int most) {
        Deque<Change> changes = new ArrayDeque<>();
        long compacted = new PastEvents(caller, KeyRange.key(key), period.to())
                .read(period.from() + 1, false, event -> {
                    changes.add(change(event.getKv(), event.getType() == Event.EventType.DELETE));
                    if (changes.size() - 1 > most) {
                        changes.remove();
                    }
                });
        long start = Math.max(period.from(), compacted);
        if (start > 0) {
            KeyVersions.at(KeySpace.of(caller), key, start).stream()
                    .flatMap(found -> found.getKvsList().stream())
                    .filter(kept -> changes.isEmpty()
                            || kept.getModRevision() < changes.getFirst().revision())
                    .forEach(kept -> changes.addFirst(change(kept, false)));
        }
        int omitted = Math.max(0, changes.size() - most);
        return new KeyHistory(changes.stream().skip(omitted).toList(), compacted, omitted > 0);
    }

    private static Change change(KeyValue state, boolean deleted) {
        return new Change(state.getModRevision(), deleted, state.getValue(), state.getLease());
    }
}
