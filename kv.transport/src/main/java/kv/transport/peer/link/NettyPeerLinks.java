package kv.transport.peer.link;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import kv.api.pb.raftpb.Message;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.metrics.MetricRegistry;
import kv.net.RefusalLog;
import kv.transport.netty.EventLoops;
import kv.transport.peer.ConnectionFault;
import kv.transport.peer.PeerEvents;
import kv.transport.peer.PeerIdentity;
import kv.transport.peer.PeerLinks;
import kv.transport.peer.SnapshotSource;
import kv.transport.peer.TermProposalResult;
import kv.transport.peer.client.PeerClient;

/// The links to all peers, over HTTP/1.1 on the process's event loops.
public final class NettyPeerLinks implements PeerLinks {

    private static final System.Logger LOG = System.getLogger(NettyPeerLinks.class.getName());

    /// Maximum number of unknown senders for which the peer URLs are stored that they announce.
    private static final int MAX_STRANGERS = 64;

    /// Maximum number of snapshots that are sent at the same time.
    private static final int MAX_SNAPSHOTS = 4;

    private final PeerIdentity self;
    private final EventLoops loops;
    private final MetricRegistry metrics;
    private final PeerContext.Shared shared;
    private final SnapshotCounts.Directions strangerSnapshots;
    private final Set<Long> sendingTo = ConcurrentHashMap.newKeySet();
    private final ConcurrentHashMap<Long, RemotePeer> peers = new ConcurrentHashMap<>();
    private boolean closed;

    /// Creates links that share a client, which stays open when they are closed. Their probes keep
    /// one of its connections to each member open, also for the client's other users.
    ///
    /// @param self identifies this member to its peers
    /// @param events receives messages and failures
    /// @param linkBytes size of the messages from one stream at which reading pauses
    public NettyPeerLinks(PeerIdentity self, EventLoops loops, PeerClient client, PeerEvents events,
            MetricRegistry metrics, long linkBytes) {
        this.self = self;
        this.loops = loops;
        this.metrics = metrics;
        this.strangerSnapshots = new SnapshotCounts.Directions(metrics, 0);
        this.shared = new PeerContext.Shared(events, client.dialer(), client, linkBytes,
                new RefusalLog(System.getLogger(NettyPeerLinks.class.getName())));
        for (boolean outgoing : List.of(true, false)) {
            metrics.gauge("kvd_network_peer_connection_faults", "The number of peers with which"
                    + " new connections fail, while older ones still work.",
                    Map.of("direction", outgoing ? "outgoing" : "incoming"),
                    () -> connectionFaults().stream()
                            .filter(fault -> fault.outgoing() == outgoing).count());
        }
    }

    /// The handlers of the peer port for streams, posts, snapshots and reports of faults.
    public List<HttpHandler> handlers() {
        RequestCheck check = new RequestCheck(this, self, metrics);
        return List.of(new StreamHandler(this, self, check, shared.events()),
                new PostHandler(self, check, shared.events(), metrics),
                new SnapshotHandler(this, self, check, shared.events()),
                new ConnectionFaultHandler(this, check));
    }

    RefusalLog refusals() {
        return shared.refusals();
    }

    /// The metrics of the snapshots from a sender. All unknown senders count under the id 0.
    SnapshotCounts snapshotCountsFrom(long id) {
        RemotePeer peer = member(id);
        return (peer == null ? strangerSnapshots : peer.context().counts().snapshots()).received();
    }

    @Override
    public void sendSnapshot(SnapshotSource snapshot) {
        long id = snapshot.header().getTo();
        RemotePeer peer = peers.get(id);
        if (peer == null) {
            snapshot.end(false, "there is no way to the member");
        } else if (sendingTo.size() >= MAX_SNAPSHOTS || !sendingTo.add(id)) {
            snapshot.end(false, "as many snapshots are being sent as may be");
        } else {
            new SnapshotPost(peer.context(), snapshot, peer.context().counts().snapshots().sent(),
                    () -> sendingTo.remove(id)).begin();
        }
    }

    @Override
    public void send(List<Message> messages) {
        for (Message message : messages) {
            RemotePeer peer = peers.get(message.getTo());
            if (peer != null) {
                peer.send(message);
            }
        }
    }

    @Override
    public boolean sendTermProposal(Message proposal) {
        return offerTermProposal(proposal) != TermProposalResult.UNSUPPORTED;
    }

    @Override
    public TermProposalResult offerTermProposal(Message proposal) {
        RemotePeer peer = peers.get(proposal.getTo());
        return peer == null ? TermProposalResult.UNSUPPORTED : peer.offerTermProposal(proposal);
    }

    @Override
    public synchronized void connect(long id, List<URI> urls) {
        if (closed || id == self.memberId()) {
            return;
        }
        RemotePeer known = peers.get(id);
        if (known != null && known.member()) {
            known.urls().update(urls);
            return;
        }
        add(id, urls, true);
        if (known != null) {
            known.stop();
        }
        LOG.log(System.Logger.Level.INFO,
                "added remote peer " + Long.toHexString(id) + " at " + urls);
    }

    /// Stores the URLs that an unknown sender has announced, so that this member can respond to it.
    /// It is usually a new member whose addition is not applied here yet.
    synchronized void introduce(long id, List<URI> urls) {
        boolean welcome = !closed && id != self.memberId() && !peers.containsKey(id)
                && !shared.events().removed(id) && !urls.isEmpty();
        if (welcome && peers.values().stream().filter(peer -> !peer.member()).count()
                < MAX_STRANGERS) {
            add(id, urls, false);
        }
    }

    private void add(long id, List<URI> urls, boolean member) {
        // An unknown sender may never become a member, and then nothing would remove its metrics.
        PeerCounts counts =
                PeerCounts.of(member ? metrics : MetricRegistry.none(), self.memberId(), id);
        PeerStatus status = new PeerStatus(id, counts.disconnects()::increment);
        RemotePeer peer = new RemotePeer(new PeerContext(self, id, new UrlPicker(urls), status,
                counts, shared, loops.group().next()), member);
        counts.bindGauges(self.memberId(), id, () -> activeSinceNs(id) != NEVER);
        peers.put(id, peer);
        peer.start();
    }

    @Override
    public synchronized void disconnect(long id) {
        RemotePeer peer = peers.remove(id);
        if (peer != null) {
            peer.stop();
            peer.context().counts().registry().removeAll();
            LOG.log(System.Logger.Level.INFO, "removed remote peer " + Long.toHexString(id));
        }
    }

    /// The links to a member; null for unknown senders.
    RemotePeer member(long id) {
        RemotePeer peer = peers.get(id);
        return peer != null && peer.member() ? peer : null;
    }

    @Override
    public long activeSinceNs(long id) {
        RemotePeer peer = peers.get(id);
        return peer == null ? NEVER : peer.status().activeSinceNs();
    }

    @Override
    public boolean reaches(long id) {
        RemotePeer peer = peers.get(id);
        return peer != null && peer.reached();
    }

    @Override
    public List<ConnectionFault> connectionFaults() {
        return peers.values().stream().flatMap(peer -> peer.trial().faults().stream()).toList();
    }

    @Override
    public int active() {
        return (int) peers.values().stream().filter(peer -> peer.status().active()).count();
    }

    @Override
    public OptionalDouble roundTripSeconds(long id) {
        RemotePeer peer = peers.get(id);
        return peer == null ? OptionalDouble.empty() : peer.roundTripSeconds();
    }

    @Override
    public synchronized void close() {
        closed = true;
        peers.values().forEach(RemotePeer::stop);
        peers.clear();
    }
}
