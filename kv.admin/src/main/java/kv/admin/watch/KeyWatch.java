package kv.admin.watch;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kv.admin.frame.Blob;
import kv.admin.frame.Live;
import kv.admin.frame.Masks;
import kv.admin.frame.Values;
import kv.admin.frame.Visit;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.Event;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.ClientCall;
import kv.api.service.WatchService;
import kv.client.call.Cancellations;
import kv.client.call.PulledStream;
import kv.client.keys.KeyRange;

/// A watch for one open page.
final class KeyWatch implements Live {

    private static final int MAX_PREVIEW_BYTES = 200;
    private static final int MAX_CHANGES = 200;

    private final PulledStream<WatchResponse> responses = new PulledStream<>();
    private final ClientCall call;
    private final Masks masks;
    private final long start;
    private final String text;
    private final boolean sendsAll;

    /// One change.
    ///
    /// @param revision its revision
    /// @param kind `created`, `changed` or `deleted`
    /// @param value the beginning of the new value; without text if it is hidden
    /// @param previous the beginning of the value before; missing unless it was asked for
    /// @param matches whether the key or the whole value contains the parameter `text`
    record Change(long revision, String kind, Blob key, Blob value, Optional<Blob> previous,
            boolean matches) {
    }

    /// Changes that happened together. The first response has none, nor has a report of progress.
    ///
    /// @param revision the revision up to which the page has received all changes
    /// @param count the number of changes; one deletion may cause millions
    /// @param changes the last 200 of them, and the last 200 that match
    record Changes(long revision, int count, List<Change> changes) {
    }

    /// Starts to watch the keys in the parameters of the visit.
    KeyWatch(Visit visit, Masks masks) {
        this.masks = masks;
        Values values = visit.values();
        start = values.number("revision", 0);
        text = values.text("text");
        sendsAll = values.flag("all");
        KeyRange range = values.has("key") ? KeyRange.key(values.bytes("key"))
                : KeyRange.prefix(values.bytes("prefix"));
        call = visit.signed(ClientCall.unlimited());
        visit.session().services().find(WatchService.class).orElseThrow(
                () -> new KvException(StatusCode.UNIMPLEMENTED, "this server has no watches"))
                .watch(call, responses)
                .next(WatchRequest.newBuilder().setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(range.start()).setRangeEnd(range.end())
                        .setStartRevision(start).setProgressNotify(true)
                        .setPrevKv(values.flag("previous"))).build());
    }

    @Override
    public Optional<Object> next(Duration limit) throws InterruptedException {
        if (!responses.await(limit)) {
            return Optional.empty();
        }
        WatchResponse response = take();
        if (response.getCompactRevision() > 0) {
            throw new KvException(ErrorCode.COMPACTED);
        }
        if (response.getCanceled()) {
            throw refusal(response.getCancelReason());
        }
        List<Event> events = response.getEventsList().stream()
                .filter(event -> sendsAll || matches(event)).toList();
        return Optional.of(new Changes(received(response), events.size(), newest(events)));
    }

    private List<Change> newest(List<Event> events) {
        List<Change> newestFirst = new ArrayList<>();
        int matchCount = 0;
        for (int i = events.size() - 1; i >= 0 && matchCount < MAX_CHANGES; i--) {
            boolean matches = matches(events.get(i));
            if (matches || newestFirst.size() < MAX_CHANGES) {
                newestFirst.add(change(events.get(i)));
            }
            matchCount += matches ? 1 : 0;
        }
        return newestFirst.reversed();
    }

    /// After `UNAVAILABLE`, the page watches again from its last revision.
    private WatchResponse take() throws InterruptedException {
        try {
            return responses.take().orElseThrow(KeyWatch::ended);
        } catch (KvException failure) {
            if (WatchService.LOGIN_ENDED.equals(failure.getMessage())) {
                throw new KvException(ErrorCode.INVALID_AUTH_TOKEN);
            }
            throw Cancellations.isCancellation(failure) ? ended() : failure;
        }
    }

    private static KvException ended() {
        return new KvException(StatusCode.UNAVAILABLE, "the watch has ended");
    }

    private static KvException refusal(String reason) {
        return Stream.of(ErrorCode.values()).filter(code -> reason.endsWith(code.text()))
                .findFirst().map(KvException::new)
                .orElseGet(() -> new KvException(StatusCode.UNKNOWN, reason));
    }

    /// The first header has the cluster's revision, which is ahead of a watch from the past.
    private long received(WatchResponse response) {
        if (response.getEventsCount() > 0) {
            return response.getEventsList().getLast().getKv().getModRevision();
        }
        if (response.getCreated() && start > 0) {
            return start - 1;
        }
        return Math.max(start - 1, response.getHeader().getRevision());
    }

    private boolean matches(Event event) {
        KeyValue pair = event.getKv();
        return text.isEmpty() || pair.getKey().toStringUtf8().contains(text)
                || !masks.hide(pair.getKey()) && pair.getValue().toStringUtf8().contains(text);
    }

    private Change change(Event event) {
        KeyValue now = event.getKv();
        boolean deleted = event.getType() == Event.EventType.DELETE;
        return new Change(now.getModRevision(), deleted ? "deleted"
                : now.getCreateRevision() == now.getModRevision() ? "created" : "changed",
                Blob.of(now.getKey()), preview(now), event.hasPrevKv()
                        ? Optional.of(preview(event.getPrevKv())) : Optional.empty(),
                matches(event));
    }

    private Blob preview(KeyValue pair) {
        return masks.hide(pair.getKey()) ? Blob.hidden(pair.getValue())
                : Blob.of(pair.getValue(), MAX_PREVIEW_BYTES);
    }

    @Override
    public void close() {
        call.cancel();
    }
}
