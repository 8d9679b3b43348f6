package kv.transport.peer.link;

import io.netty.channel.Channel;
import java.util.OptionalDouble;
import kv.api.pb.raftpb.Message;
import kv.api.pb.raftpb.MessageType;
import kv.transport.peer.TermProposalResult;
import kv.transport.peer.codec.StreamKind;

/// Sends messages to one other member. Any thread.
///
/// Appends have a separate stream, so that heartbeats do not wait behind them. All other messages
/// use the second stream. While the peer has not requested a stream, messages are posted.
final class RemotePeer {

    private static final System.Logger LOG = System.getLogger(RemotePeer.class.getName());

    private final PeerContext context;
    private final StreamWriter appends;
    private final StreamWriter others;
    private final PostLane posts;
    private final StreamReader appendReader;
    private final StreamReader otherReader;
    private final Prober prober;
    private final boolean member;

    /// @param member false for an unknown sender: messages are posted to it, but no streams are
    ///        requested
    RemotePeer(PeerContext context, boolean member) {
        this.context = context;
        this.member = member;
        appends = new StreamWriter(context, StreamKind.MSGAPP);
        others = new StreamWriter(context, StreamKind.MESSAGE);
        posts = new PostLane(context, others::beginPost);
        appendReader = new StreamReader(context, StreamKind.MSGAPP, this::refused);
        otherReader = new StreamReader(context, StreamKind.MESSAGE, this::refused);
        prober = new Prober(context, () -> connected() && !status().silent());
    }

    void start() {
        if (member) {
            appendReader.start();
            otherReader.start();
            prober.start();
        }
    }

    void stop() {
        posts.stop();
        appends.stop();
        others.stop();
        if (member) {
            appendReader.stop();
            otherReader.stop();
            prober.stop();
        }
    }

    /// Whether the peer is a member of the cluster, according to this member's applied log.
    boolean member() {
        return member;
    }

    PeerContext context() {
        return context;
    }

    PeerStatus status() {
        return context.status();
    }

    UrlPicker urls() {
        return context.urls();
    }

    OptionalDouble roundTripSeconds() {
        return prober.seconds();
    }

    NewConnectionCheck trial() {
        return prober.trial();
    }

    /// Whether the peer has requested both streams.
    boolean streaming() {
        return appends.attached() && others.attached();
    }

    /// See [kv.transport.peer.PeerLinks#reaches].
    boolean reached() {
        return connected() && !others.hasLostTermStream();
    }

    private boolean connected() {
        return streaming() || status().active();
    }

    /// Called when the peer has requested a stream. From now on, messages of this kind are written
    /// to its connection.
    void attach(StreamKind kind, Channel channel, boolean takesTermProposals) {
        (kind == StreamKind.MSGAPP ? appends : others).attach(channel, takesTermProposals);
    }

    /// Called on the home event loop when the peer has refused a connection. While any stream is
    /// open the peer lives, and only its port or a proxy before it is closed.
    private void refused() {
        if (!appendReader.connected() && !otherReader.connected()
                && !appends.attached() && !others.attached()) {
            context.links().events().gone(context.id());
        }
    }

    /// See [kv.transport.peer.PeerLinks#offerTermProposal].
    TermProposalResult offerTermProposal(Message proposal) {
        return others.offerTermProposal(proposal);
    }

    /// Enqueues a message, or drops and reports it if the queue is full.
    void send(Message message) {
        StreamWriter.Offer offer = message.getType() == MessageType.MsgApp
                ? appends.offer(message) : StreamWriter.Offer.DETACHED;
        if (offer == StreamWriter.Offer.DETACHED) {
            offer = others.offer(message);
        }
        boolean taken = offer == StreamWriter.Offer.TAKEN
                || offer == StreamWriter.Offer.DETACHED && posts.offer(message);
        if (!taken) {
            LOG.log(System.Logger.Level.DEBUG, "dropped " + message.getType() + " to peer "
                    + Long.toHexString(context.id()) + ": its queue is full");
            context.lost(message);
        }
    }
}
