package kv.member.service.lease;

import java.net.URI;
import java.util.List;
import kv.member.cluster.peer.LeaderChanges;
import kv.member.cluster.peer.Network;
import kv.member.consensus.RaftView;

/// Keeps the route to the newest leader for its term. So what a [RenewalLane] has learned about
/// the leader's program ends with the term, and a leader that hangs holds up no batch for the next
/// one. Any thread.
public final class LeaderRoutes {

    private final Network network;
    private final LeaderChanges changes;
    /// Null until a request is forwarded.
    private Route newest;

    /// The way to the leader of a term.
    ///
    /// @param peerUrls as in the member list
    record Route(List<String> peerUrls, LeaderClient client, RenewalLane lane) {
    }

    public LeaderRoutes(Network network, LeaderChanges changes) {
        this.network = network;
        this.changes = changes;
    }

    LeaderChanges changes() {
        return changes;
    }

    synchronized Route to(RaftView view, List<String> peerUrls) {
        if (newest == null || !newest.client().view().equals(view)
                || !newest.peerUrls().equals(peerUrls)) {
            List<URI> urls = peerUrls.stream().map(URI::create).toList();
            var client = new LeaderClient(view, urls, network, changes);
            newest = new Route(peerUrls, client, new RenewalLane(client));
        }
        return newest;
    }
}
