package kv.client.history;

import com.google.protobuf.ByteString;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchProgressRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.Event;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.AwaitedReply;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.Services;
import kv.api.service.WatchService;

/// The changes of one key that the server still has.
///
/// Only a watcher gets deletions and the changes before them. So a watcher reads the changes since
/// the last compaction. The server reports its progress as soon as the watcher has received them
/// all.
///
/// @param changes the newest ones, oldest first
/// @param compacted the revision before which the server has no changes; 0 if it has them all
/// @param omitted whether the server has older changes than these
public record KeyHistory(List<Change> changes, long compacted, boolean omitted) {

    private static final long ASK_AGAIN_MS = 50;

    /// Reads the history of a key. The caller blocks.
    ///
    /// @param call creates the context of a call, with a timeout and the user's token
    /// @param most the maximum number of changes
    /// @throws KvException if the server refuses or the timeout has passed
    public static KeyHistory read(
            Services services, Supplier<ClientCall> call, ByteString key, int most) {
        AwaitedReply<RangeResponse> now = new AwaitedReply<>();
        offered(services, KvService.class).range(call.get(), RangeRequest.newBuilder()
                .setKey(key).setKeysOnly(true).build(), now);
        long start = 1;
        while (true) {
            KeyHistory history =
                    watch(services, call.get(), new Watcher(key, start, now.await(), most));
            if (history.compacted() <= start) {
                return history;
            }
            start = history.compacted();
        }
    }

    private static KeyHistory watch(Services services, ClientCall call, Watcher watcher) {
        try {
            watcher.start(offered(services, WatchService.class).watch(call, watcher));
            return watcher.end.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof KvException refusal ? refusal : e;
        } finally {
            call.cancel();
        }
    }

    private static <S> S offered(Services services, Class<S> type) {
        return services.find(type).orElseThrow(
                () -> new KvException(StatusCode.UNIMPLEMENTED, "no " + type.getSimpleName()));
    }

    /// Collects the events between two revisions. The connection's thread calls it; other threads
    /// may also send requests.
    private static final class Watcher implements ReplyStream<WatchResponse> {

        private final ByteString key;
        private final long start;
        private final long revision;
        private final long modified;
        private final int most;
        private final Deque<Change> changes = new ArrayDeque<>();
        private final CompletableFuture<KeyHistory> end = new CompletableFuture<>();
        private RequestSink<WatchRequest> requests;
        private boolean omitted;

        /// @param start the first revision
        /// @param now the key at the last revision
        Watcher(ByteString key, long start, RangeResponse now, int most) {
            this.key = key;
            this.start = start;
            this.revision = now.getHeader().getRevision();
            this.modified = now.getKvsCount() == 0 ? 0 : now.getKvs(0).getModRevision();
            this.most = most;
        }

        synchronized void start(RequestSink<WatchRequest> sink) {
            requests = sink;
            requests.next(WatchRequest.newBuilder().setCreateRequest(WatchCreateRequest.newBuilder()
                    .setKey(key).setStartRevision(start)).build());
        }

        /// Requests a progress notification. etcd ignores the request while the watcher is behind,
        /// so it must be repeated.
        private synchronized void askForProgress() {
            if (!end.isDone()) {
                requests.next(WatchRequest.newBuilder()
                        .setProgressRequest(WatchProgressRequest.getDefaultInstance()).build());
                CompletableFuture.delayedExecutor(ASK_AGAIN_MS, TimeUnit.MILLISECONDS)
                        .execute(this::askForProgress);
            }
        }

        @Override
        public void next(WatchResponse answer) {
            if (answer.getCompactRevision() > 0) {
                end.complete(new KeyHistory(List.of(), answer.getCompactRevision(), false));
            } else if (answer.getCanceled()) {
                fail(new KvException(StatusCode.UNKNOWN, answer.getCancelReason()));
            } else if (answer.getCreated()) {
                askForProgress();
            } else if (answer.getEventsCount() > 0) {
                answer.getEventsList().forEach(this::add);
            } else if (answer.getHeader().getRevision() >= revision && hasCurrentValue()) {
                complete();
            }
        }

        /// etcd 3.4 reports its progress even before it has sent the events.
        private boolean hasCurrentValue() {
            return modified <= start
                    || !changes.isEmpty() && changes.getLast().revision() >= modified;
        }

        private void add(Event event) {
            KeyValue state = event.getKv();
            changes.add(new Change(state.getModRevision(),
                    event.getType() == Event.EventType.DELETE, state.getValue(),
                    state.getLease()));
            if (changes.size() > most) {
                changes.remove();
                omitted = true;
            }
        }

        @Override
        public void complete() {
            end.complete(new KeyHistory(List.copyOf(changes), start > 1 ? start : 0, omitted));
        }

        @Override
        public void fail(KvException refusal) {
            end.completeExceptionally(refusal);
        }

        @Override
        public boolean ready() {
            return true;
        }

        @Override
        public void onReady(Runnable action) {
            action.run();
        }
    }
}
