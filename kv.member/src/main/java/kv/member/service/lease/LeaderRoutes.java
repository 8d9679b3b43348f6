package kv.member.service.lease;

import java.net.URI;
import java.util.List;
import kv.member.cluster.peer.LeaderChangeWaits;
import kv.member.cluster.peer.Network;
import kv.member.consensus.RaftView;
import kv.member.loop.Clock;

/// Caches the route for forwarding lease requests to the newest leader, for one term. So a
/// [RenewalBatcher] forgets with the term whether the leader supports batches, and a hung leader
/// delays no batch for its successor. Any thread.
public final class LeaderRoutes {

    private final Network network;
    private final LeaderChangeWaits changes;
    private final Clock clock;
    /// The route to the newest leader; null until a request is forwarded.
    private Route newest;

    /// The client and the renewal batcher for the leader of one term.
    ///
    /// @param peerUrls as in the member list
    record Route(List<String> peerUrls, LeaseLeaderClient client, RenewalBatcher batcher) {
    }

    public LeaderRoutes(Network network, LeaderChangeWaits changes, Clock clock) {
        this.clock = clock;
        this.network = network;
        this.changes = changes;
    }

    LeaderChangeWaits changes() {
        return changes;
    }

    synchronized Route routeTo(RaftView view, List<String> peerUrls) {
        if (newest == null || !newest.client().view().equals(view)
                || !newest.peerUrls().equals(peerUrls)) {
            List<URI> urls = peerUrls.stream().map(URI::create).toList();
            var client = new LeaseLeaderClient(view, urls, network, changes);
            newest = new Route(peerUrls, client, new RenewalBatcher(client, clock));
        }
        return newest;
    }
}
