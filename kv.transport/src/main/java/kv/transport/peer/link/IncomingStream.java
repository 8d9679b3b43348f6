package kv.transport.peer.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.ScheduledFuture;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import kv.api.pb.raftpb.Message;
import kv.transport.peer.PeerIdentity;
import kv.transport.peer.PeerVersion;
import kv.transport.peer.codec.BadFrame;
import kv.transport.peer.codec.FrameDecoder;
import kv.transport.peer.codec.Frames;
import kv.transport.peer.codec.StreamKind;
import kv.transport.tls.TlsConnections;
import kv.transport.tls.TlsFailures;

/// A stream of messages that this member has requested from a peer: checks the response, then
/// decodes the messages. Confined to the connection's event loop.
///
/// Backpressure: reading stops while too many bytes of the peer's messages wait to be processed.
/// The connection is closed when the peer has sent nothing for five seconds.
final class IncomingStream extends ChannelInboundHandlerAdapter {

    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(5);
    private static final int MAX_REFUSAL_BYTES = 1024;
    private static final int OK = 200;
    private static final int GONE = 410;
    private static final String CLOSED = "closed by the peer";

    private final PeerContext peer;
    private final StreamKind kind;
    private final URI url;
    private final FrameDecoder decoder;
    private final AtomicLong waitingBytes = new AtomicLong();
    private ChannelHandlerContext ctx;
    private int status;
    private ByteBuf pending;
    private long heardNs;
    private ScheduledFuture<?> watch;
    private String end = CLOSED;
    private Throwable failure;

    IncomingStream(PeerContext peer, StreamKind kind, URI url) {
        this.peer = peer;
        this.kind = kind;
        this.url = url;
        this.decoder = kind.decoder(peer.self().memberId(), peer.id());
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        this.ctx = ctx;
        heardNs = System.nanoTime();
        watch = ctx.executor().scheduleAtFixedRate(this::look, 1, 1, TimeUnit.SECONDS);
        ctx.fireChannelActive();
    }

    private void look() {
        if (!ctx.channel().config().isAutoRead()) {
            heardNs = System.nanoTime();
        } else if (System.nanoTime() - heardNs > SILENCE_NS) {
            close("silent for five seconds");
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        heardNs = System.nanoTime();
        try {
            take((HttpObject) message);
        } catch (BadFrame bad) {
            peer.counts().receiveFailures().increment();
            close(bad.getMessage());
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    private void take(HttpObject part) throws BadFrame {
        if (part.decoderResult().isFailure()) {
            peer.counts().receiveFailures().increment();
            close("no HTTP: " + part.decoderResult().cause().getMessage());
            return;
        }
        if (part instanceof HttpResponse head) {
            judge(head);
        }
        if (part instanceof HttpContent content) {
            append(content.content());
            if (status == OK) {
                decode();
            }
            if (part instanceof LastHttpContent) {
                ended();
            }
        }
    }

    /// Checks the response to the stream request. A response without a valid version is rejected,
    /// because it does not come from a member.
    private void judge(HttpResponse head) {
        status = head.status().code();
        String version = head.headers().get(PeerIdentity.SERVER_VERSION, "");
        if (status == OK && PeerVersion.parse(version).isEmpty()) {
            status = 0;
            close("announces version \"" + version + "\"");
        } else if (status == OK) {
            peer.status().activate();
            peer.urls().reached(url);
            log().logEstablished();
        } else if (status == GONE) {
            peer.links().events().expelled();
        }
    }

    private void append(ByteBuf bytes) {
        if (status != OK && pending != null && pending.readableBytes() > MAX_REFUSAL_BYTES) {
            return;
        }
        if (bytes.isReadable()) {
            ByteBuf before = pending == null ? ctx.alloc().buffer(0) : pending;
            pending = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(
                    ctx.alloc(), before, bytes.retain());
        }
    }

    private void decode() throws BadFrame {
        if (pending == null) {
            return;
        }
        Message message = decoder.decode(pending);
        while (message != null) {
            received(message);
            message = decoder.decode(pending);
        }
        if (!pending.isReadable()) {
            drop();
        }
    }

    private void received(Message message) {
        int size = message.getSerializedSize();
        peer.counts().receivedBytes().add(size);
        if (Frames.isLinkHeartbeat(message)) {
            // Repeated with each keepalive, because a message that was posted earlier may have
            // failed in the meantime and marked the peer as unreachable.
            peer.status().activate();
            return;
        }
        if (waitingBytes.addAndGet(size) > peer.links().linkBytes()) {
            ctx.channel().config().setAutoRead(false);
        }
        peer.links().events().received(message, () -> taken(size));
    }

    /// Called when a received message is no longer in memory, so that its size no longer counts
    /// towards the limit. Any thread.
    private void taken(int size) {
        long waiting = waitingBytes.addAndGet(-size);
        if (waiting <= peer.links().linkBytes() / 2 && !ctx.channel().config().isAutoRead()) {
            ctx.channel().config().setAutoRead(true);
        }
    }

    private void ended() {
        if (status != OK) {
            String refusal = pending == null ? "" : pending.toString(StandardCharsets.UTF_8);
            end = "answered " + status + " " + refusal.strip();
            if (refusal.strip().equals(RequestCheck.OTHER_CLUSTER)) {
                log().logClusterIdMismatch();
            }
        }
        ctx.close();
    }

    private void close(String reason) {
        end = reason;
        ctx.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        watch.cancel(false);
        drop();
        if (status != OK) {
            peer.urls().unreachable(url);
        } else {
            log().logLost(end);
        }
        // A peer checks the address after the handshake, and then sends no alert.
        boolean refused = status == 0 && end.equals(CLOSED) && TlsConnections.secure(ctx.channel());
        peer.status().deactivate(kind.label(), !refused ? end : end + " without a response: does"
                + " this member's certificate name its address (Subject Alternative Name)?",
                failure);
        ctx.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        failure = cause;
        // With TLS 1.3, a refusal of our certificate arrives only after our side of the handshake.
        close(TlsFailures.reason(cause).orElse(String.valueOf(cause.getMessage())));
    }

    private StreamLog log() {
        return new StreamLog(peer.self(), peer.id(), kind, "reader", peer.links().refusals());
    }

    private void drop() {
        if (pending != null) {
            pending.release();
            pending = null;
        }
    }
}
