package kv.client.history;

import java.util.function.Consumer;
import kv.api.pb.mvccpb.Event;
import kv.client.call.Caller;
import kv.client.keys.KeyRange;

/// The past changes of a cluster's keys, as a user may read them.
@FunctionalInterface
public interface ChangeSource {

    /// How far the changes were read.
    ///
    /// @param compactRevision the revision of a compaction that has removed some; otherwise 0
    record Span(long lastRevision, long compactRevision) {
    }

    /// Reads the changes of some revisions, the oldest first. Blocks.
    ///
    /// @param last 0 for the current revision
    /// @throws kv.api.KvException if the server refuses
    Span changes(KeyRange range, long first, long last, Consumer<Event> events);

    /// Creates the changes that a caller reaches.
    static ChangeSource of(Caller caller) {
        return (range, first, last, events) -> {
            var past = new PastEvents(caller, range, last);
            return new Span(past.lastRevision(), past.read(first, false, events));
        };
    }
}
