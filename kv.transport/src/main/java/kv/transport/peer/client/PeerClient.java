package kv.transport.peer.client;

import io.netty.channel.EventLoop;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/// Sends requests to peers, on connections that it keeps for reuse. Any thread; never blocks.
///
/// A connection carries one request at a time, so a slow request delays no other. There are at most
/// 256 connections to a URL; further requests wait for one. Every 30 seconds, a connection is
/// closed if it has not been used, or if its certificates have been replaced or have expired, but
/// see [#renew]. All connections end with the dialer's event loops.
public final class PeerClient {

    private static final int MAX_CONNECTIONS = 256;
    private static final long REVIEW_MS = 30_000;

    private final ConnectionPool.Setup setup;
    /// Confined to the home event loop, like `closed`.
    private final Map<URI, ConnectionPool> pools = new HashMap<>();
    private boolean closed;

    public PeerClient(Dialer dialer) {
        this(standard(dialer));
    }

    PeerClient(ConnectionPool.Setup setup) {
        this.setup = setup;
    }

    private static ConnectionPool.Setup standard(Dialer dialer) {
        EventLoop home = dialer.loops().group().next();
        return new ConnectionPool.Setup(dialer, home, MAX_CONNECTIONS,
                task -> home.schedule(task, REVIEW_MS, TimeUnit.MILLISECONDS));
    }

    /// Sends a request. The peer may close an idle connection at that moment, so a
    /// [repeatable][PeerRequest#repeatable] request is sent once more if its connection fails.
    ///
    /// @return the response, completed on an event loop. Fails with an [java.io.IOException] if
    ///         there is none or it is not valid HTTP, and with a
    ///         [java.util.concurrent.TimeoutException] if it does not arrive in time
    public CompletableFuture<PeerAnswer> ask(PeerRequest request) {
        CompletableFuture<PeerAnswer> answer = new CompletableFuture<>();
        try {
            setup.homeLoop().execute(() -> {
                if (closed) {
                    answer.completeExceptionally(ConnectionPool.closedFailure());
                } else {
                    PeerConnection.limit(answer, request.timeoutMs(), setup.homeLoop());
                    pools.computeIfAbsent(request.url(), this::pool).ask(request, answer);
                }
            });
        } catch (RejectedExecutionException e) {
            answer.completeExceptionally(ConnectionPool.closedFailure());
        }
        return answer;
    }

    /// Sends a request on a new connection. If a response arrives, that connection replaces those
    /// to the same URL whose certificates have been replaced or have expired.
    ///
    /// Call it regularly. Such connections then stay until a successor works, as Raft's streams
    /// stay. Only the revocation of the peer's certificate ends them sooner.
    ///
    /// @return fails with the reason if the new connection does not work
    public CompletableFuture<Void> renew(PeerRequest request) {
        return open(request.url())
                .thenCompose(connection -> connection.ask(request).thenApply(answer -> connection))
                .whenCompleteAsync((successor, failure) -> {
                    if (failure != null) {
                        Optional.ofNullable(pools.get(request.url()))
                                .ifPresent(ConnectionPool::keepOutdated);
                    } else if (closed) {
                        successor.close();
                    } else {
                        pools.computeIfAbsent(request.url(), this::pool).replaceOutdated(successor);
                    }
                }, setup.homeLoop()).thenRun(() -> { });
    }

    /// The dialer that opens the connections.
    public Dialer dialer() {
        return setup.dialer();
    }

    private ConnectionPool pool(URI url) {
        return new ConnectionPool(setup, url, unused -> pools.remove(url, unused));
    }

    /// Opens a connection that only the caller uses. The caller must close it.
    ///
    /// @return the open connection; fails if it cannot be opened
    public CompletableFuture<PeerConnection> open(URI url) {
        return PeerConnection.open(setup.dialer(), url);
    }

    /// Closes idle connections now, and busy ones after their response. Requests that have not been
    /// sent fail, and so do later ones.
    public void close() {
        try {
            setup.homeLoop().execute(() -> {
                closed = true;
                pools.values().forEach(ConnectionPool::close);
                pools.clear();
            });
        } catch (RejectedExecutionException e) {
            // The event loops have stopped, which has closed the connections.
        }
    }
}
