package kv.plugin.proxy.grpc.watch;

import java.util.List;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchCreateRequest.FilterType;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.Event;
import kv.api.pb.mvccpb.Event.EventType;
import kv.plugin.proxy.grpc.keys.KeyRange;

/// One watcher of a client. It passes on the events of its feed that the client has requested, and
/// each event only once. Confined to the thread of the watches.
final class ClientWatcher {

    private final ClientStream client;
    private final long id;
    private final KeyRange range;
    private final WatchCreateRequest request;
    private Feed feed;
    private long start;
    private boolean announced;

    /// @param range the watched keys
    ClientWatcher(ClientStream client, long id, KeyRange range, WatchCreateRequest request) {
        this.client = client;
        this.id = id;
        this.range = range;
        this.request = request;
        this.start = request.getStartRevision();
    }

    long id() {
        return id;
    }

    KeyRange range() {
        return range;
    }

    /// The first revision whose events the client has not received; 0 if the watcher starts with
    /// the next revision.
    long start() {
        return start;
    }

    /// Whether a member has accepted this watcher.
    boolean accepted() {
        return announced;
    }

    void fedBy(Feed source) {
        feed = source;
    }

    Feed feed() {
        return feed;
    }

    /// Called when the feed has started, and again after it was moved to another member. The client
    /// is notified only once.
    void created(ResponseHeader header) {
        if (start == 0) {
            start = feed.next();
        }
        if (!announced) {
            announced = true;
            client.send(WatchResponse.newBuilder().setHeader(header).setWatchId(id)
                    .setCreated(true).build());
        }
    }

    /// Called for each response of the feed: events, or a progress notification.
    void next(WatchResponse response) {
        if (response.getEventsCount() == 0) {
            onProgress(response);
            return;
        }
        long last = response.getEvents(response.getEventsCount() - 1).getKv().getModRevision();
        if (last < start) {
            return;
        }
        if (!client.ready()) {
            client.pause(this);
            return;
        }
        List<Event> events = response.getEventsList().stream().filter(this::wanted)
                .map(event -> request.getPrevKv() || !event.hasPrevKv()
                        ? event : event.toBuilder().clearPrevKv().build()).toList();
        start = last + 1;
        if (!events.isEmpty()) {
            client.send(response.toBuilder().setWatchId(id).clearEvents().addAllEvents(events)
                    .build());
        }
    }

    private void onProgress(WatchResponse response) {
        long revision = response.getHeader().getRevision();
        if (revision < start - 1) {
            return;
        }
        start = revision + 1; // or the watcher would continue in compacted history after a pause
        if (request.getProgressNotify() && client.ready()) {
            client.send(response.toBuilder().setWatchId(id).build());
        }
    }

    private boolean wanted(Event event) {
        FilterType without = event.getType() == EventType.PUT ? FilterType.NOPUT
                : FilterType.NODELETE;
        return event.getKv().getModRevision() >= start
                && !request.getFiltersList().contains(without);
    }

    /// Called when the member has refused or ended the watch.
    ///
    /// A watch that has moved to another member is refused if the token is unknown there or has
    /// expired. Only the client can log in, so its stream ends as if it had lost the member itself.
    void canceled(WatchResponse response) {
        if (announced && response.getCreated()) {
            client.fail(new KvException(StatusCode.UNAVAILABLE,
                    "the watch must be created again: " + response.getCancelReason()));
            return;
        }
        client.ended(this, response.toBuilder()
                .setWatchId(response.getCreated() ? response.getWatchId() : id).build());
    }
}
