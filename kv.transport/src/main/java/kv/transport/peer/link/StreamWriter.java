package kv.transport.peer.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import kv.api.pb.raftpb.Message;
import kv.transport.peer.TermProposalResult;
import kv.transport.peer.codec.FrameEncoder;
import kv.transport.peer.codec.StreamKind;

/// Writes messages of one kind to the stream that a peer has requested. Any thread may offer
/// messages; the connection's event loop writes them while the connection is writable. Those that
/// are left when it closes are lost.
final class StreamWriter {

    private static final int MAX_MESSAGES = 4096;
    private static final int PIECE_BYTES = 64 << 10;
    /// Interval between keepalive frames on a stream without messages, in milliseconds. A member
    /// closes a stream that was silent for three times as long.
    private static final long HEARTBEAT_MS = 5_000 / 3;

    private final PeerContext peer;
    private final StreamKind kind;
    private volatile Outgoing attached;
    /// Stands for the last closed stream if that stream took proposals with a term, and no later
    /// post has arrived. Otherwise null.
    private final AtomicReference<Object> lostTermStream = new AtomicReference<>();
    private boolean stopped;

    /// The result of offering a message: enqueued, not enqueued because the queue is full, or not
    /// enqueued because there is no stream.
    enum Offer { TAKEN, FULL, DETACHED }

    StreamWriter(PeerContext peer, StreamKind kind) {
        this.peer = peer;
        this.kind = kind;
    }

    /// Enqueues a message if there is a stream.
    Offer offer(Message message) {
        Outgoing outgoing = attached;
        return outgoing == null ? Offer.DETACHED : outgoing.offer(message);
    }

    /// Enqueues a proposal with a term if there is a stream that takes it.
    TermProposalResult offerTermProposal(Message proposal) {
        Outgoing outgoing = attached;
        if (outgoing == null) {
            return lostTermStream.get() != null
                    ? TermProposalResult.STREAM_CLOSED : TermProposalResult.UNSUPPORTED;
        }
        if (!outgoing.takesTermProposals) {
            return TermProposalResult.UNSUPPORTED;
        }
        if (outgoing.offer(proposal) == Offer.FULL) {
            peer.lost(proposal);
        }
        return TermProposalResult.TAKEN;
    }

    /// Whether [#offerTermProposal] would report a closed stream now.
    boolean hasLostTermStream() {
        return attached == null && lostTermStream.get() != null;
    }

    /// Called before a message is posted. If the message arrives, the peer has outlived the lost
    /// stream, and proposals may be posted. A post from before the loss proves nothing.
    ///
    /// @return what to run when the message has arrived
    Runnable beginPost() {
        Object lost = lostTermStream.get();
        return () -> lostTermStream.compareAndSet(lost, null);
    }

    /// Whether the peer has requested this stream and its connection is open.
    boolean attached() {
        return attached != null;
    }

    /// Replaces the stream by a new one and closes the old. Called on the new channel's event loop.
    ///
    /// @param takesTermProposals what the peer has declared in its request
    void attach(Channel channel, boolean takesTermProposals) {
        Outgoing next = new Outgoing(channel, takesTermProposals);
        Outgoing before = replace(next);
        if (before == next) {
            channel.close();
            return;
        }
        if (before != null) {
            before.channel.close();
            peer.links().events().unreachable(peer.id());
        }
        peer.status().activate();
        next.begin();
    }

    /// @return the previous stream, which the caller must close; if this writer has stopped, `next`
    ///     itself
    private synchronized Outgoing replace(Outgoing next) {
        if (stopped) {
            return next;
        }
        Outgoing before = attached;
        attached = next;
        return before;
    }

    /// Closes the stream and rejects new ones.
    void stop() {
        Outgoing last;
        synchronized (this) {
            stopped = true;
            last = attached;
        }
        if (last != null) {
            last.channel.close();
        }
    }

    private void detach(Outgoing gone) {
        synchronized (this) {
            if (attached != gone) {
                return;
            }
            lostTermStream.set(gone.takesTermProposals ? new Object() : null);
            attached = null;
        }
        peer.status().deactivate(kind.label(), "stream closed");
        peer.links().events().unreachable(peer.id());
    }

    /// One stream to the peer. Confined to its event loop, except [#offer].
    private final class Outgoing extends ChannelInboundHandlerAdapter {

        private final Channel channel;
        private final boolean takesTermProposals;
        private final MessageQueue queue =
                new MessageQueue(MAX_MESSAGES, peer.links().queueBytes());
        private final FrameEncoder encoder = kind.encoder();
        private final AtomicBoolean woken = new AtomicBoolean();
        private final Runnable drain = this::drain;
        private ByteBuf piece;

        Outgoing(Channel channel, boolean takesTermProposals) {
            this.channel = channel;
            this.takesTermProposals = takesTermProposals;
        }

        Offer offer(Message message) {
            if (!queue.offer(message)) {
                return Offer.FULL;
            }
            wake();
            return Offer.TAKEN;
        }

        void begin() {
            channel.pipeline().addLast(this);
            ScheduledFuture<?> beats = channel.eventLoop().scheduleAtFixedRate(
                    this::beat, HEARTBEAT_MS, HEARTBEAT_MS, TimeUnit.MILLISECONDS);
            channel.closeFuture().addListener(closed -> {
                beats.cancel(false);
                detach(this);
            });
            drain();
        }

        private void wake() {
            if (!woken.get() && woken.compareAndSet(false, true)) {
                channel.eventLoop().execute(drain);
            }
        }

        private void drain() {
            woken.set(false);
            while (channel.isWritable()) {
                Message message = queue.poll();
                if (message == null) {
                    break;
                }
                encoder.encode(message, piece());
                if (piece.readableBytes() >= PIECE_BYTES) {
                    write();
                }
            }
            write();
            channel.flush();
        }

        private void beat() {
            if (channel.isWritable()) {
                encoder.heartbeat(piece());
                write();
                channel.flush();
            }
        }

        private ByteBuf piece() {
            if (piece == null) {
                piece = channel.alloc().buffer();
            }
            return piece;
        }

        private void write() {
            if (piece != null) {
                ByteBuf full = piece;
                piece = null;
                peer.counts().sentBytes().add(full.readableBytes());
                channel.write(new DefaultHttpContent(full));
            }
        }

        /// Netty calls this method during writes and flushes, when no other write may begin. So it
        /// only schedules the next write.
        @Override
        public void channelWritabilityChanged(ChannelHandlerContext ctx) {
            if (channel.isWritable()) {
                wake();
            }
            ctx.fireChannelWritabilityChanged();
        }
    }
}
