package kv.transport.peer.client;

import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/// The connections to one URL, and the requests that wait for one. A request takes the first
/// connection that is free, whether it is new or has just finished another request. Confined to the
/// home event loop.
final class ConnectionPool {

    /// The most connections that are being opened at the same time. A burst of requests is served
    /// sooner by a few connections than after a TLS handshake for each request.
    private static final int MAX_DIALING = 16;
    /// The extra time after a request's timeout before its connection is closed, if new connections
    /// fail so that it cannot be replaced.
    private static final long LATE_RESPONSE_GRACE_MS = 30_000;

    /// The settings and collaborators that all pools of one client share.
    ///
    /// @param homeLoop the event loop that owns the pools
    /// @param maxConnections the most connections to each URL
    /// @param reviewScheduler runs a task after the interval between two reviews of a connection
    record Setup(Dialer dialer, EventLoop homeLoop, int maxConnections, Executor reviewScheduler) {
    }

    /// The result of the last [PeerClient#renew].
    private enum Renewal { NOT_TRIED, WORKED, FAILED }

    private record Call(
            PeerRequest request, CompletableFuture<PeerAnswer> answer, boolean mayRepeat) {
    }

    private final Setup setup;
    private final URI url;
    private final Consumer<ConnectionPool> onUnused;
    private final ArrayDeque<Call> waitingCalls = new ArrayDeque<>();
    private final ArrayDeque<PeerConnection> idle = new ArrayDeque<>();
    /// The connections, idle or busy, that may take another request.
    private final Set<PeerConnection> reusable = new HashSet<>();
    /// The connections that have taken a request since their last review.
    private final Set<PeerConnection> usedSinceReview = new HashSet<>();
    private int busyCount;
    private int dialingCount;
    private Renewal renewal = Renewal.NOT_TRIED;
    private boolean closed;

    /// @param onUnused receives this pool when it has neither connections nor requests left
    ConnectionPool(Setup setup, URI url, Consumer<ConnectionPool> onUnused) {
        this.setup = setup;
        this.url = url;
        this.onUnused = onUnused;
    }

    /// Sends a request, unless `answer` times out before a connection is free.
    void ask(PeerRequest request, CompletableFuture<PeerAnswer> answer) {
        waitingCalls.add(new Call(request, answer, request.repeatable()));
        dispatchWaiting();
    }

    /// Fails the waiting requests. Closes idle connections now, and busy ones after their response.
    void close() {
        closed = true;
        List.copyOf(reusable).forEach(this::retire);
        waitingCalls.forEach(call -> call.answer().completeExceptionally(closedFailure()));
        waitingCalls.clear();
    }

    /// Keeps connections with outdated certificates open. Called when a new connection has failed,
    /// so that they cannot be replaced.
    void keepOutdated() {
        renewal = Renewal.FAILED;
    }

    /// Replaces the connections with outdated certificates by a new connection that has worked.
    /// Closes the new connection if others remain.
    void replaceOutdated(PeerConnection successor) {
        renewal = Renewal.WORKED;
        reusable.stream().filter(PeerConnection::outdated).toList().forEach(this::retire);
        if (reusable.isEmpty()) {
            add(successor);
        } else {
            successor.close();
        }
        dispatchWaiting();
    }

    static IOException closedFailure() {
        return new IOException("the connections to peers are closed");
    }

    private void dispatchWaiting() {
        while (hasWaiting() && !idle.isEmpty()) {
            PeerConnection connection = idle.removeLast();
            if (connection.isOpen()) {
                send(waitingCalls.remove(), connection);
            } else {
                reusable.remove(connection);
            }
        }
        // Dial only one at first, so a peer that is down or starting gets no burst of handshakes.
        while (dialingCount < Math.min(waitingCalls.size(), busyCount == 0 ? 1 : MAX_DIALING)
                && dialingCount + busyCount < setup.maxConnections()) {
            dialingCount++;
            PeerConnection.open(setup.dialer(), url)
                    .whenCompleteAsync(this::onDialResult, setup.homeLoop());
        }
        if (dialingCount + busyCount + idle.size() == 0) {
            onUnused.accept(this);
        }
    }

    /// Whether a request is waiting for a connection. Drops timed-out requests from the front of
    /// the queue.
    private boolean hasWaiting() {
        while (!waitingCalls.isEmpty() && waitingCalls.getFirst().answer().isDone()) {
            waitingCalls.remove();
        }
        return !waitingCalls.isEmpty();
    }

    private void onDialResult(PeerConnection connection, Throwable failure) {
        dialingCount--;
        if (failure != null) {
            if (busyCount > 0 && renewal == Renewal.FAILED) {
                return; // no further one would work, so the requests wait for a busy connection
            }
            if (hasWaiting()) {
                waitingCalls.remove().answer().completeExceptionally(failure);
            }
        } else if (closed) {
            connection.close();
        } else {
            add(connection);
        }
        dispatchWaiting();
    }

    private void add(PeerConnection connection) {
        reusable.add(connection);
        idle.add(connection);
        reviewLater(connection);
    }

    /// Schedules a periodic review that closes the connection once it is unused. An outdated one is
    /// closed too, unless [PeerClient#renew] looks for its successor.
    private void reviewLater(PeerConnection connection) {
        setup.reviewScheduler().execute(() -> setup.homeLoop().execute(() -> {
            boolean needed = usedSinceReview.remove(connection) || !idle.contains(connection);
            boolean ends = renewal == Renewal.NOT_TRIED && connection.outdated();
            if (needed && reusable.contains(connection) && !ends) {
                reviewLater(connection);
            } else {
                retire(connection);
                dispatchWaiting();
            }
        }));
    }

    private void send(Call call, PeerConnection connection) {
        busyCount++;
        usedSinceReview.add(connection);
        // A timeout closes the connection. The caller's own limit applies in any case.
        long limitMs = call.request().timeoutMs()
                + (renewal == Renewal.FAILED ? LATE_RESPONSE_GRACE_MS : 0);
        connection.ask(call.request(), limitMs).whenCompleteAsync((answer, failure) -> {
            busyCount--;
            if (failure == null) {
                release(connection);
                call.answer().complete(answer);
            } else {
                reusable.remove(connection);
                onRequestFailure(call, failure, connection.hasWorked());
            }
            dispatchWaiting();
        }, setup.homeLoop());
    }

    private void release(PeerConnection connection) {
        if (reusable.contains(connection)) {
            idle.add(connection);
        } else {
            connection.close();
        }
    }

    private void onRequestFailure(Call call, Throwable failure, boolean hadWorked) {
        // If the peer's machine has restarted, the idle connections are silently broken too, and
        // each would fail another request. The refusal of a new connection, however, says nothing
        // about the idle ones.
        if (hadWorked || renewal == Renewal.NOT_TRIED) {
            List.copyOf(idle).forEach(this::retire);
        }
        if (call.mayRepeat() && !closed && !(failure instanceof TimeoutException)) {
            waitingCalls.addFirst(new Call(call.request(), call.answer(), false));
        } else {
            call.answer().completeExceptionally(failure);
        }
    }

    /// Closes a connection: now if it is idle, otherwise after its response.
    private void retire(PeerConnection connection) {
        reusable.remove(connection);
        if (idle.remove(connection)) {
            connection.close();
        }
    }
}
