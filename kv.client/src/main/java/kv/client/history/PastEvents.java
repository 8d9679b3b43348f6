package kv.client.history;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.Consumer;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchProgressRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.Event;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.ClientCall;
import kv.api.service.RequestSink;
import kv.api.service.WatchService;
import kv.client.call.Caller;
import kv.client.call.PulledStream;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySpace;

/// Reads the past changes of a key range through a watch, with little memory however many there
/// are.
///
/// Only a watch returns deletions and the changes before them. The server's progress notification
/// shows that the watcher has received them all. Used by one thread, which blocks.
///
/// etcd's gRPC proxy does not answer requests for progress. There the changes end when the watch is
/// silent, and reads show that the keys have not changed since the last event.
public final class PastEvents {

    private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(50);
    private static final Duration PROXY_SILENCE = Duration.ofSeconds(1);
    /// etcd's gRPC proxy is recognized by responding with another id.
    private static final long WATCH_ID = 1;
    private static final int SAMPLE_KEY_COUNT = 100;
    /// etcd 3.4 reports its progress even before it has sent the events, which it does every
    /// 100 ms. So for a range, whose last change is unknown, several reports in a row are needed.
    private static final int REPORTS_FOR_RANGE = 5;

    private final Caller caller;
    private final KeyRange range;
    private final long lastRevision;
    /// The revision of a change that the watch is known to deliver; 0 if none is known.
    private final long expectedRevision;
    private long receivedRevision;
    private int progressReportCount;

    /// Determines the last revision to read.
    ///
    /// @param caller calls the cluster; its timeout applies to all changes together
    /// @param to the last revision; 0 for the current one
    /// @throws KvException if the server refuses
    public PastEvents(Caller caller, KeyRange range, long to) {
        this.caller = caller;
        this.range = range;
        RangeResponse end = KeySpace.of(caller).range(range.request()
                .setRevision(to).setKeysOnly(true).setLimit(SAMPLE_KEY_COUNT).build());
        lastRevision = to == 0 ? end.getHeader().getRevision() : to;
        expectedRevision =
                end.getKvsList().stream().mapToLong(KeyValue::getModRevision).max().orElse(0);
    }

    /// The last revision whose changes are read.
    public long lastRevision() {
        return lastRevision;
    }

    /// Reads the changes, the oldest first.
    ///
    /// @param first the first revision
    /// @param previous whether events include the previous value of their key
    /// @return the revision of a compaction that has removed some of the changes; otherwise 0
    /// @throws KvException if the server refuses or the time limit has passed
    public long read(long first, boolean previous, Consumer<Event> events) {
        long compacted = 0;
        while (Math.max(first, compacted) <= lastRevision) {
            long later = watch(WatchCreateRequest.newBuilder().setKey(range.start())
                    .setRangeEnd(range.end()).setStartRevision(Math.max(first, compacted))
                    .setPrevKv(previous).setFragment(true).setWatchId(WATCH_ID).build(), events);
            if (later <= compacted) {
                break;
            }
            compacted = later;
        }
        return compacted;
    }

    private long watch(WatchCreateRequest watcher, Consumer<Event> events) {
        ClientCall call = caller.context().get();
        PulledStream<WatchResponse> answers = new PulledStream<>();
        try {
            RequestSink<WatchRequest> requests = caller.services().find(WatchService.class)
                    .orElseThrow(() -> new KvException(StatusCode.UNIMPLEMENTED, "no watches"))
                    .watch(call, answers);
            requests.next(WatchRequest.newBuilder().setCreateRequest(watcher).build());
            WatchResponse answer;
            boolean viaProxy = false;
            do {
                if (viaProxy && !awaitMore(answers, watcher.getStartRevision())) {
                    return 0;
                }
                answer = next(answers, requests);
                viaProxy |= answer.getCreated() && answer.getWatchId() != WATCH_ID;
            } while (answer.getCompactRevision() == 0
                    && !isLast(answer, watcher.getStartRevision(), events));
            return answer.getCompactRevision();
        } catch (InterruptedException e) {
            throw new KvException(StatusCode.CANCELED, "canceled");
        } finally {
            call.cancel();
        }
    }

    /// Waits for a response of a proxy; false if no change is missing.
    private boolean awaitMore(PulledStream<WatchResponse> answers, long start)
            throws InterruptedException {
        while (!answers.await(PROXY_SILENCE)) {
            if (isUnchangedSince(Math.max(receivedRevision, Math.max(1, start - 1)))) {
                return answers.await(Duration.ZERO);
            }
        }
        return true;
    }

    /// If no key is newer than the revision, an equal count shows that none has been deleted.
    private boolean isUnchangedSince(long revision) {
        // A watch can start at a compaction, but the revision before it cannot be read.
        OptionalLong before = countAt(revision);
        long base = before.isPresent() ? revision : revision + 1;
        RangeResponse newer = KeySpace.of(caller).range(range.request().setRevision(lastRevision)
                .setMinModRevision(base + 1).setKeysOnly(true).setLimit(1).build());
        return newer.getKvsCount() == 0
                && (before.isPresent() ? before : countAt(base)).equals(countAt(lastRevision));
    }

    /// The number of keys; empty if the revision is compacted.
    private OptionalLong countAt(long revision) {
        try {
            return OptionalLong.of(KeySpace.of(caller).range(
                    range.request().setRevision(revision).setCountOnly(true).build()).getCount());
        } catch (KvException refusal) {
            if (refusal.code().orElse(null) != ErrorCode.COMPACTED) {
                throw refusal;
            }
            return OptionalLong.empty();
        }
    }

    /// etcd ignores a request for progress while the watcher is behind, so it must be repeated.
    private static WatchResponse next(PulledStream<WatchResponse> answers,
            RequestSink<WatchRequest> requests) throws InterruptedException {
        while (!answers.await(PROGRESS_INTERVAL)) {
            requests.next(WatchRequest.newBuilder()
                    .setProgressRequest(WatchProgressRequest.getDefaultInstance()).build());
        }
        return answers.take().orElseThrow(() -> new KvException(
                StatusCode.UNAVAILABLE, "the server has ended the watch: try again"));
    }

    private boolean isLast(WatchResponse answer, long start, Consumer<Event> events) {
        if (answer.getCanceled()) {
            throw new KvException(StatusCode.UNKNOWN, answer.getCancelReason());
        }
        for (Event event : answer.getEventsList()) {
            receivedRevision = event.getKv().getModRevision();
            if (receivedRevision > lastRevision) {
                return true;
            }
            events.accept(event);
        }
        if (answer.getCreated() || answer.getEventsCount() > 0) {
            progressReportCount = 0;
            return receivedRevision == lastRevision && !answer.getFragment();
        }
        return answer.getHeader().getRevision() >= lastRevision
                && (expectedRevision <= start || receivedRevision >= expectedRevision)
                && ++progressReportCount >= (range.end().isEmpty() ? 1 : REPORTS_FOR_RANGE);
    }
}
