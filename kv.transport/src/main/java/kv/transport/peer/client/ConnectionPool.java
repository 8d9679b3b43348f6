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
    private static final long LATE_MS = 30_000;

    /// The settings and collaborators that all pools of one client share.
    ///
    /// @param home the event loop that owns the pools
    /// @param maxConnections the most connections to each URL
    /// @param later runs a task after the interval between two reviews of a connection
    record Setup(Dialer dialer, EventLoop home, int maxConnections, Executor later) {
    }

    /// The result of the last [PeerClient#renew].
    private enum Renewal { NOT_TRIED, WORKED, FAILED }

    private record Call(
            PeerRequest request, CompletableFuture<PeerAnswer> answer, boolean mayRepeat) {
    }

    private final Setup setup;
    private final URI url;
    private final Consumer<ConnectionPool> unused;
    private final ArrayDeque<Call> waiting = new ArrayDeque<>();
    private final ArrayDeque<PeerConnection> idle = new ArrayDeque<>();
    /// The connections, idle or busy, that may take another request.
    private final Set<PeerConnection> reusable = new HashSet<>();
    /// The connections that have taken a request since their last review.
    private final Set<PeerConnection> used = new HashSet<>();
    private int busy;
    private int dialing;
    private Renewal renewal = Renewal.NOT_TRIED;
    private boolean closed;

    /// @param unused receives this pool when it has neither connections nor requests left
    ConnectionPool(Setup setup, URI url, Consumer<ConnectionPool> unused) {
        this.setup = setup;
        this.url = url;
        this.unused = unused;
    }

    /// Sends a request, unless `answer` times out before a connection is free.
    void ask(PeerRequest request, CompletableFuture<PeerAnswer> answer) {
        waiting.add(new Call(request, answer, request.repeatable()));
        advance();
    }

    /// Fails the waiting requests. Closes idle connections now, and busy ones after their response.
    void close() {
        closed = true;
        List.copyOf(reusable).forEach(this::retire);
        waiting.forEach(call -> call.answer().completeExceptionally(closedFailure()));
        waiting.clear();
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
        advance();
    }

    static IOException closedFailure() {
        return new IOException("the connections to peers are closed");
    }

    private void advance() {
        while (hasWaiting() && !idle.isEmpty()) {
            PeerConnection connection = idle.removeLast();
            if (connection.isOpen()) {
                send(waiting.remove(), connection);
            } else {
                reusable.remove(connection);
            }
        }
        // Dial only one at first, to spare a peer that is down or starting several handshakes.
        while (dialing < Math.min(waiting.size(), busy == 0 ? 1 : MAX_DIALING)
                && dialing + busy < setup.maxConnections()) {
            dialing++;
            PeerConnection.open(setup.dialer(), url).whenCompleteAsync(this::dialed, setup.home());
        }
        if (dialing + busy + idle.size() == 0) {
            unused.accept(this);
        }
    }

    /// Whether a request is waiting for a connection. Drops timed-out requests from the front of
    /// the queue.
    private boolean hasWaiting() {
        while (!waiting.isEmpty() && waiting.getFirst().answer().isDone()) {
            waiting.remove();
        }
        return !waiting.isEmpty();
    }

    private void dialed(PeerConnection connection, Throwable failure) {
        dialing--;
        if (failure != null) {
            if (busy > 0 && renewal == Renewal.FAILED) {
                return; // no further one would work, so the requests wait for a busy connection
            }
            if (hasWaiting()) {
                waiting.remove().answer().completeExceptionally(failure);
            }
        } else if (closed) {
            connection.close();
        } else {
            add(connection);
        }
        advance();
    }

    private void add(PeerConnection connection) {
        reusable.add(connection);
        idle.add(connection);
        reviewLater(connection);
    }

    /// Schedules a periodic review that closes the connection once it is unused, or its
    /// certificates no longer allow it.
    private void reviewLater(PeerConnection connection) {
        setup.later().execute(() -> setup.home().execute(() -> {
            boolean needed = used.remove(connection) || !idle.contains(connection);
            boolean ends =
                    renewal == Renewal.NOT_TRIED ? connection.outdated() : connection.distrusted();
            if (needed && reusable.contains(connection) && !ends) {
                reviewLater(connection);
            } else {
                retire(connection);
                advance();
            }
        }));
    }

    private void send(Call call, PeerConnection connection) {
        busy++;
        used.add(connection);
        // A timeout closes the connection. The caller's own limit applies in any case.
        long limitMs = call.request().timeoutMs() + (renewal == Renewal.FAILED ? LATE_MS : 0);
        connection.ask(call.request(), limitMs).whenCompleteAsync((answer, failure) -> {
            busy--;
            if (failure == null) {
                release(connection);
                call.answer().complete(answer);
            } else {
                reusable.remove(connection);
                failed(call, failure, connection.hasWorked());
            }
            advance();
        }, setup.home());
    }

    private void release(PeerConnection connection) {
        if (reusable.contains(connection)) {
            idle.add(connection);
        } else {
            connection.close();
        }
    }

    private void failed(Call call, Throwable failure, boolean hadWorked) {
        // If the peer's machine has restarted, the idle connections are silently broken too, and
        // each would fail another request. The refusal of a new connection, however, says nothing
        // about the idle ones.
        if (hadWorked || renewal == Renewal.NOT_TRIED) {
            List.copyOf(idle).forEach(this::retire);
        }
        if (call.mayRepeat() && !closed && !(failure instanceof TimeoutException)) {
            waiting.addFirst(new Call(call.request(), call.answer(), false));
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
