package kv.member.service.lease;

import java.net.URI;
import java.util.List;
import kv.member.cluster.peer.Network;

/// Keeps the route to the newest leader for its term. So what a [RenewalLane] has learned about
/// the leader's program ends with the term, and a leader that hangs holds up no batch for the next
/// one. Any thread.
final class LeaderRoutes {

    /// Time limit for one request to the leader.
    static final long ASK_MS = 2_000;

    private final Network network;
    /// Null until a request is forwarded.
    private Route newest;

    /// The way to the leader of a term.
    ///
    /// @param peerUrls as in the member list
    /// @param urls the same, parsed
    record Route(long term, List<String> peerUrls, List<URI> urls, RenewalLane lane) {
    }

    LeaderRoutes(Network network) {
        this.network = network;
    }

    synchronized Route to(long term, List<String> peerUrls) {
        if (newest == null || newest.term() != term || !newest.peerUrls().equals(peerUrls)) {
            List<URI> urls = peerUrls.stream().map(URI::create).toList();
            newest = new Route(term, peerUrls, urls, new RenewalLane(urls, network, ASK_MS));
        }
        return newest;
    }
}
