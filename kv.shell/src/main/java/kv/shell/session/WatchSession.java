package kv.shell.session;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchProgressRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.ClientCall;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.WatchService;
import kv.client.call.Cancellations;

/// Watchers that survive the loss of their server. When the stream ends, the session opens it again
/// at any endpoint that responds, and each watcher continues after the last revision it has
/// received. Responses are processed on the connection's thread.
///
/// etcd's gRPC proxy ignores the watch id in a request, and confirms watchers in any order. So the
/// session creates one watcher at a time, and translates the server's ids into its own.
public final class WatchSession implements AutoCloseable {

    private static final long RETRY_MS = 100;

    private final Connection connection;
    private final Listener listener;
    private final CompletableFuture<Void> end = new CompletableFuture<>();

    /// The requests with which the watchers are created again, by watch id. Each request starts at
    /// the next revision that the watcher has not received.
    private final Map<Long, WatchCreateRequest> watchers = new TreeMap<>();
    /// The session's watch ids, by those that the server has given on the current stream.
    private final Map<Long, Long> idsByServerId = new HashMap<>();
    /// The request whose watcher the server has yet to confirm, and the unsent requests after it.
    private final Deque<WatchRequest> pending = new ArrayDeque<>();
    private ClientCall call;
    private RequestSink<WatchRequest> requests;
    private long lastId;
    private boolean served;
    /// Whether a response has arrived since the stream was opened.
    private boolean connected;

    /// Receives responses. An exception ends [WatchSession#await()].
    public interface Listener {

        /// Called when events have arrived.
        void events(WatchResponse answer);

        /// Called when the server has sent a progress notification that the caller asked for.
        void progress(WatchResponse answer);

        /// Called when the connection is lost. The watchers continue when a server responds.
        default void lost() {
        }

        /// Called when the server has canceled a watcher.
        void canceled(WatchResponse answer);
    }

    /// Opens a stream.
    public WatchSession(Connection connection, Listener listener) {
        this.connection = connection;
        this.listener = listener;
        open(connection.open());
    }

    private synchronized void open(ClientCall next) {
        call = next;
        idsByServerId.clear();
        pending.clear();
        requests = connection.service(WatchService.class).watch(call, new Responses());
        List.copyOf(watchers.values()).forEach(this::create);
    }

    /// Creates a watcher.
    ///
    /// @return its watch id; ids start at 1
    public synchronized long watch(WatchCreateRequest request) {
        lastId++;
        WatchCreateRequest numbered = request.toBuilder().setWatchId(lastId).build();
        watchers.put(lastId, numbered);
        create(numbered);
        return lastId;
    }

    /// Always asks for progress, so that the watcher of a quiet key resumes above a compaction.
    private void create(WatchCreateRequest request) {
        enqueue(WatchRequest.newBuilder()
                .setCreateRequest(request.toBuilder().setProgressNotify(true)).build());
    }

    /// Requests a progress notification.
    public synchronized void progress() {
        enqueue(WatchRequest.newBuilder()
                .setProgressRequest(WatchProgressRequest.getDefaultInstance()).build());
    }

    private void enqueue(WatchRequest request) {
        pending.add(request);
        if (pending.size() == 1) {
            sendPending();
        }
    }

    private void sendPending() {
        while (!pending.isEmpty() && !pending.element().hasCreateRequest()) {
            requests.next(pending.remove());
        }
        if (!pending.isEmpty()) {
            requests.next(pending.element());
        }
    }

    /// Blocks until the user or the listener ends the session, or the server rejects it.
    public void await() {
        try {
            end.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /// Whether a server has responded.
    public synchronized boolean served() {
        return served;
    }

    /// Ends [#await()], from any thread.
    public void end() {
        end.complete(null);
    }

    /// Returns the session's id of the watcher that a response belongs to.
    private synchronized long identify(WatchResponse answer) {
        if (!answer.getCreated() || pending.isEmpty()) {
            return idsByServerId.getOrDefault(answer.getWatchId(), answer.getWatchId());
        }
        long id = pending.remove().getCreateRequest().getWatchId();
        // A refusal has the id -1, like the response to a request for progress.
        if (!answer.getCanceled()) {
            idsByServerId.put(answer.getWatchId(), id);
        }
        sendPending();
        return id;
    }

    private void take(WatchResponse received) {
        WatchResponse answer = received.toBuilder().setWatchId(identify(received)).build();
        remember(answer);
        if (answer.getCanceled()) {
            listener.canceled(answer);
        } else if (answer.getEventsCount() > 0) {
            listener.events(answer);
        } else if (!answer.getCreated() && callerWantsProgress(answer.getWatchId())) {
            listener.progress(answer);
        }
    }

    /// The response to [#progress()] has the id of no watcher.
    private synchronized boolean callerWantsProgress(long watchId) {
        WatchCreateRequest request = watchers.get(watchId);
        return request == null || request.getProgressNotify();
    }

    /// Stores the revision from which the watcher continues after a reconnection.
    private synchronized void remember(WatchResponse answer) {
        served = true;
        connected = true;
        WatchCreateRequest request = watchers.get(answer.getWatchId());
        if (answer.getCanceled()) {
            watchers.remove(answer.getWatchId());
        } else if (request != null && !(answer.getCreated() && request.getStartRevision() > 0)) {
            long received = answer.getEventsCount() == 0 ? answer.getHeader().getRevision()
                    : answer.getEvents(answer.getEventsCount() - 1).getKv().getModRevision();
            // Older versions of etcd also report progress below the watcher's start.
            long next = Math.max(request.getStartRevision(), received + 1);
            watchers.put(answer.getWatchId(), request.toBuilder().setStartRevision(next).build());
        }
    }

    /// Whether to reconnect after an error. Before the first success this is false, so that a wrong
    /// endpoint is reported immediately.
    private synchronized boolean resumesAfter(KvException failure) {
        return served && !call.cancelled() && !end.isDone()
                && (OutageRetry.isTransient(connection, failure)
                        || Cancellations.isCancellation(failure));
    }

    private synchronized void resumeLater() {
        if (connected) {
            connected = false;
            listener.lost();
        }
        CompletableFuture.delayedExecutor(RETRY_MS, TimeUnit.MILLISECONDS).execute(this::resume);
    }

    /// Opens the stream again. Ctrl-C may arrive in the meantime; it cancels the current call,
    /// whether that is the failed one or the new one.
    private synchronized void resume() {
        ClientCall failed = call;
        try {
            Optional<ClientCall> next = failed.cancelled() ? Optional.empty() : connection.reopen();
            if (failed.cancelled()) {
                end.complete(null);
            } else {
                next.ifPresentOrElse(this::open, this::resumeLater);
            }
        } catch (CommandFailure rejected) {
            end.completeExceptionally(rejected);
        }
    }

    @Override
    public synchronized void close() {
        end.complete(null);
        call.cancel();
    }

    /// Receives the responses of one stream.
    private final class Responses implements ReplyStream<WatchResponse> {

        @Override
        public boolean ready() {
            return true;
        }

        @Override
        public void onReady(Runnable action) {
            action.run();
        }

        @Override
        public void next(WatchResponse answer) {
            try {
                take(answer);
            } catch (RuntimeException e) {
                end.completeExceptionally(e);
            }
        }

        /// Called when the stream has ended without an error, as a server may do that shuts down.
        /// Opens a new one.
        @Override
        public void complete() {
            fail(new KvException(StatusCode.UNAVAILABLE, "the server has ended the watch"));
        }

        @Override
        public void fail(KvException refusal) {
            if (resumesAfter(refusal)) {
                resumeLater();
            } else if (refusal.status() == StatusCode.CANCELED) {
                end.complete(null);
            } else {
                end.completeExceptionally(connection.explained(refusal));
            }
        }
    }
}
