package kv.transport.peer.link;

import io.netty.channel.Channel;
import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import java.net.ConnectException;
import java.net.URI;
import java.util.concurrent.TimeUnit;
import kv.transport.peer.PeerIdentity;
import kv.transport.peer.client.Dialer;
import kv.transport.peer.codec.StreamKind;
import kv.transport.tls.TlsFailures;

/// Requests a stream of messages from a peer and reads it. The state is confined to the peer's
/// home event loop.
///
/// When a stream ends that has worked for a while, it is requested again at once, because a refusal
/// tells that the peer is gone. Then the pauses double, up to a tenth of a second.
final class StreamReader {

    /// The header with which a member declares that it takes proposals with a term on this stream.
    static final String TERM_PROPOSALS = "X-Kvd-Term-Proposals";

    private static final long FIRST_RETRY_MS = 2;
    private static final long RETRY_MS = 100;
    /// A peer that closes each connection sooner is not asked more often for that.
    private static final long WORKED_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int MAX_LINE_BYTES = 4096;
    private static final int MAX_HEADER_BYTES = 64 << 10;
    private static final int MAX_CHUNK_BYTES = 64 << 10;

    private final PeerContext peer;
    private final StreamKind kind;
    private final Runnable refused;
    private Channel channel;
    private long connectedNs;
    private long retryMs = RETRY_MS;
    private boolean stopped;

    /// @param refused called when the peer's machine has refused a connection
    StreamReader(PeerContext peer, StreamKind kind, Runnable refused) {
        this.peer = peer;
        this.kind = kind;
        this.refused = refused;
    }

    /// Whether a connection is open.
    boolean connected() {
        return channel != null;
    }

    /// Requests the stream for the first time.
    void start() {
        peer.home().execute(this::dial);
    }

    /// Closes the stream and stops requesting.
    void stop() {
        peer.home().execute(() -> {
            stopped = true;
            if (channel != null) {
                channel.close();
            }
        });
    }

    private void dial() {
        if (stopped) {
            return;
        }
        URI url = peer.urls().pick();
        try {
            var codec = new HttpClientCodec(MAX_LINE_BYTES, MAX_HEADER_BYTES, MAX_CHUNK_BYTES);
            peer.links().dialer().dial(url, codec, new IncomingStream(peer, kind, url))
                    .whenCompleteAsync((made, failure) -> dialed(url, made, failure), peer.home());
        } catch (LinkageError e) {
            dialed(url, null, e);
        }
    }

    private void dialed(URI url, Channel made, Throwable failure) {
        if (failure != null) {
            peer.urls().unreachable(url);
            peer.status().deactivate(kind.label(),
                    TlsFailures.reason(failure).orElse(failure.getMessage()), failure);
            if (failure instanceof ConnectException && !(failure instanceof ConnectTimeoutException)
                    && !peer.links().dialer().usesProxy(url)) {
                refused.run();
            }
            retry();
            return;
        }
        made.closeFuture().addListener(closed -> peer.home().execute(this::closed));
        channel = made;
        connectedNs = System.nanoTime();
        if (stopped) {
            made.close();
        } else {
            ask(url);
        }
    }

    private void ask(URI url) {
        var request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET,
                kind.path(peer.self().memberId()));
        request.headers().set(HttpHeaderNames.HOST, Dialer.hostHeader(url));
        peer.self().requestHeaders().forEach(request.headers()::set);
        request.headers().set(PeerIdentity.RAFT_TO, Long.toHexString(peer.id()));
        if (peer.links().events().takesTermProposals()) {
            request.headers().set(TERM_PROPOSALS, "true");
        }
        channel.writeAndFlush(request);
    }

    private void closed() {
        channel = null;
        if (System.nanoTime() - connectedNs > WORKED_NS) {
            retryMs = 0;
        }
        retry();
    }

    private void retry() {
        if (!stopped) {
            peer.home().schedule(this::dial, retryMs, TimeUnit.MILLISECONDS);
            retryMs = Math.clamp(2 * retryMs, FIRST_RETRY_MS, RETRY_MS);
        }
    }
}
