package kv.member.cluster.peer;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kv.api.pb.raftpb.MessageType;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.cluster.Membership;
import kv.member.consensus.RaftEvent;
import kv.member.consensus.TermProposal;
import kv.member.log.Log;
import kv.raft.model.Message;
import kv.raft.model.Ready;
import kv.store.schema.MemberRow;
import kv.transport.peer.PeerEvents;
import kv.transport.peer.PeerLinks;
import kv.transport.peer.SnapshotSink;
import kv.transport.peer.TermProposalResult;

/// The links to the other members. Connects them according to the membership, sends the messages of
/// kvd-raft, and passes received messages to it. Any thread.
public final class Peers implements PeerEvents, AutoCloseable {

    private static final Log LOG = Log.of(Peers.class);

    private final Consumer<RaftEvent> raft;
    private final Supplier<Membership> membership;
    private final StrangerFilter strangers;
    private final long self;
    private final CompletableFuture<Void> expelled = new CompletableFuture<>();
    private final MetricRegistry.Counter refused;
    private final MetricRegistry.Counter losses;
    private PeerLinks links;
    private Snapshots snapshots;

    /// Sends and receives snapshots.
    public interface Snapshots {

        /// Sends a snapshot, and reports whether it arrived.
        void send(Message.InstallSnapshot request);

        /// Whether a snapshot may come as rows instead of a database file.
        boolean takesRows();

        /// Called when a member begins to send a snapshot.
        ///
        /// @throws IOException if the snapshot is refused
        SnapshotSink receive(kv.api.pb.raftpb.Message header, boolean rows) throws IOException;
    }

    /// @param self id of this member
    /// @param raft receives messages and events
    /// @param membership returns the membership after the newest applied entry
    public Peers(long self, Consumer<RaftEvent> raft, Supplier<Membership> membership,
            StrangerFilter strangers, MetricRegistry metrics) {
        this.strangers = strangers;
        this.self = self;
        this.raft = raft;
        this.membership = membership;
        this.refused = metrics.counter("kvd_network_peer_messages_refused_total",
                "The total number of invalid raft messages from peers.",
                Map.of());
        this.losses = metrics.counter("kvd_network_peer_log_losses_total",
                "The total number of times that a peer had lost log entries which it had"
                        + " acknowledged to this member.", Map.of());
    }

    /// Sets the links. Called once, before any other method.
    public void open(PeerLinks opened, Snapshots way) {
        links = opened;
        snapshots = way;
    }

    /// The links that [#open] has set.
    public PeerLinks links() {
        return links;
    }

    /// The round trip to the leader, or that to a majority of the voters if it is longer. A member
    /// that does not answer probes counts as near.
    public long roundTripNs(long leader) {
        long[] voters =
                membership.get().voters().stream().mapToLong(this::probedNs).sorted().toArray();
        return Math.max(probedNs(leader), voters.length == 0 ? 0 : voters[voters.length / 2]);
    }

    private long probedNs(long id) {
        return (long) (links.roundTripSeconds(id).orElse(0) * TimeUnit.SECONDS.toNanos(1));
    }

    /// Connects to new members and to those whose addresses have changed, and disconnects removed
    /// ones. Called at start, and on kvd-apply after each change of the membership.
    public void follow(Membership now) {
        connect(now.members());
        // Includes the members that the links know only as senders of messages.
        now.removed().forEach(links::disconnect);
        if (now.wasRemoved(self)) {
            raft.accept(new RaftEvent.Removed(this::expelled));
        }
    }

    /// Completes when this member was removed from the cluster and the other members know about the
    /// removal, so that they no longer need its vote.
    public CompletableFuture<Void> expulsion() {
        return expelled;
    }

    /// See [StrangerFilter#otherLeader()].
    public CompletableFuture<Long> otherLeader() {
        return strangers.otherLeader();
    }

    /// Connects to members. They need not be in the applied membership yet.
    public void connect(List<MemberRow> members) {
        for (MemberRow member : members) {
            links.connect(member.id(), member.peerUrls().stream().map(URI::create).toList());
        }
    }

    /// Sends messages of the Raft core.
    public void send(List<Message> messages) {
        List<kv.api.pb.raftpb.Message> wire = new ArrayList<>(messages.size());
        for (Message message : messages) {
            if (message instanceof Message.InstallSnapshot snapshot) {
                snapshots.send(snapshot);
            } else {
                wire.add(RaftMessageEncoder.of(message));
            }
        }
        links.send(wire);
    }

    /// Sends commands to the leader for its term, if its connection takes that.
    public TermProposalResult forward(TermProposal proposal) {
        return links.offerTermProposal(RaftMessageEncoder.of(proposal));
    }

    @Override
    public boolean takesTermProposals() {
        return true;
    }

    @Override
    public SnapshotSink snapshot(kv.api.pb.raftpb.Message header) throws IOException {
        return receive(header, false);
    }

    @Override
    public boolean takesSnapshotRows() {
        return snapshots.takesRows();
    }

    @Override
    public SnapshotSink snapshotRows(kv.api.pb.raftpb.Message header) throws IOException {
        return receive(header, true);
    }

    private SnapshotSink receive(kv.api.pb.raftpb.Message header, boolean rows) throws IOException {
        if (header.getTo() != self || removed(header.getFrom()) || strangers.refuses(header)) {
            throw new IOException("refused a snapshot from member "
                    + Long.toHexString(header.getFrom()) + " to "
                    + Long.toHexString(header.getTo()));
        }
        return snapshots.receive(header, rows);
    }

    /// Logs that another member has lost entries that it had acknowledged.
    public void tell(Ready.LogLoss loss) {
        losses.increment();
        LOG.error("a member has lost log entries that it had acknowledged, and counts as down;"
                + " restore its data directory, or remove the member and add it again",
                "remote-peer-id", Long.toHexString(loss.member()),
                "acknowledged-index", loss.acknowledged(), "last-index", loss.last());
    }

    @Override
    public void received(kv.api.pb.raftpb.Message message, Runnable taken) {
        if (removed(message.getFrom()) || strangers.refuses(message)) {
            taken.run();
            return;
        }
        try {
            raft.accept(message.getType() == MessageType.MsgProp && message.getTerm() > 0
                    ? new RaftEvent.Forwarded(RaftMessageDecoder.termProposal(message, self), taken)
                    : new RaftEvent.Received(RaftMessageDecoder.of(message), taken));
        } catch (BadMessage bad) {
            refused.increment();
            LOG.warn("rejected an invalid raft message of a peer", "reason", bad.getMessage());
            taken.run();
        }
    }

    @Override
    public boolean removed(long id) {
        return membership.get().wasRemoved(id);
    }

    @Override
    public void unreachable(long id) {
        raft.accept(new RaftEvent.Unreachable(id));
    }

    @Override
    public void gone(long id) {
        raft.accept(new RaftEvent.Gone(id));
    }

    @Override
    public void expelled() {
        expelled.complete(null);
    }

    @Override
    public void close() {
        links.close();
    }
}
