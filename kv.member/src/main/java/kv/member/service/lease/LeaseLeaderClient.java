package kv.member.service.lease;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import kv.member.cluster.peer.LeaderChangeWaits;
import kv.member.cluster.peer.Network;
import kv.member.consensus.RaftView;
import kv.transport.peer.client.PeerAnswer;
import kv.transport.peer.client.PeerRequest;

/// Sends requests about leases to the peer port of one term's leader. Any thread.
///
/// @param view names the leader and its term
/// @param urls the leader's peer URLs
record LeaseLeaderClient(RaftView view, List<URI> urls, Network network,
        LeaderChangeWaits changes) {

    private static final long TIMEOUT_MS = 2_000;

    /// Sends a request that may be repeated. If it reaches the leader after its term, that member
    /// cannot confirm its leadership, and refuses it.
    ///
    /// @return the response; fails if there is none in time, or before another leader is known
    CompletableFuture<PeerAnswer> post(String path, String contentType, byte[] body) {
        return changes.untilNewLeader(view, network.askAny(urls, url -> new PeerRequest("POST", url,
                path, Map.of("Content-Type", contentType), body, TIMEOUT_MS).asRepeatable()));
    }
}
