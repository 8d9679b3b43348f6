package kv.member.service.lease;

import java.net.URI;
import java.util.List;
import kv.member.cluster.peer.LeaderChanges;
import kv.member.cluster.peer.Network;
import kv.member.consensus.RaftView;

/// Caches the route for forwarding lease requests to the newest leader, for one term. So a
/// [RenewalLane] forgets with the term whether the leader supports batches, and a hung leader
/// delays no batch for its successor. Any thread.
public final class LeaderRoutes {

    private final Network network;
    private final LeaderChanges changes;
    /// The route to the newest leader; null until a request is forwarded.
    private Route newest;

    /// The client and the renewal batcher for the leader of one term.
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
