package kv.store.watch;

import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.ReplyStream;
import kv.store.watch.event.EventsResponse;
import kv.store.watch.event.Selection;

/// A response of a stream that is sent now, or queued until the client is ready.
///
/// @param control the response if it has no events, otherwise null
/// @param events the response if it has events, otherwise null
/// @param watcher the watcher that receives the events; null if there are none
/// @param whole false for a fragment that continues the previous response
record Outgoing(WatchResponse control, EventsResponse events, Watcher watcher, boolean whole) {

    static Outgoing control(WatchResponse response) {
        return new Outgoing(response, null, null, true);
    }

    /// Whether this is a progress notification. It must not be sent if earlier events are dropped.
    boolean progress() {
        return events == null && !control.getCreated() && !control.getCanceled();
    }

    /// Returns a copy for the queue that keeps less memory in use, see [EventsResponse#detached].
    /// Further fragments are not copied: together they need most of their batch.
    Outgoing detached() {
        return events == null || !whole
                ? this : new Outgoing(null, events.detached(), watcher, true);
    }

    /// Whether the response has previous pairs from disk, read or not.
    boolean needsDisk() {
        return events != null && events.events().diskRead() != null;
    }

    /// Whether the response cannot be sent yet, see [Selection#lacksPrevs].
    boolean lacksPrevs() {
        return events != null && events.events().lacksPrevs();
    }

    int sizeBytes() {
        return events == null ? 0 : events.sizeBytes();
    }

    int eventCount() {
        return events == null ? 0 : events.events().size();
    }

    void sendTo(ReplyStream<WatchResponse> reply) {
        if (events == null) {
            reply.next(control);
        } else {
            reply.nextEncoded(events);
        }
    }
}
