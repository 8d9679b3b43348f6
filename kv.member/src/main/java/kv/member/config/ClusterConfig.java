package kv.member.config;

import java.net.URI;
import java.util.List;
import java.util.SortedMap;

/// Settings for bootstrapping or joining a cluster, and the member's advertised URLs.
///
/// @param initial peer URLs of the initial members by name, each list sorted; used only with a new
///        data directory
/// @param token part of the input for the cluster id
/// @param state whether to bootstrap a new cluster or to join one
/// @param strictReconfigCheck whether to reject membership changes that would lose quorum
/// @param advertisePeer peer URLs that other members use for this member, sorted
/// @param advertiseClient client URLs that clients use for this member, sorted
/// @param discovery how to find the initial members. If they are not in the flags, `initial`
///     contains only this member
/// @param replica whether this member, while it is a learner, serves all calls and asks for no vote
/// @param peerUrlsGiven whether the operator has chosen `advertisePeer`, with its ports
public record ClusterConfig(
        SortedMap<String, List<URI>> initial,
        String token,
        ClusterState state,
        boolean strictReconfigCheck,
        List<URI> advertisePeer,
        List<URI> advertiseClient,
        Discovery discovery,
        boolean replica,
        boolean peerUrlsGiven) {

    /// Returns the same settings with other initial members.
    public ClusterConfig with(SortedMap<String, List<URI>> initial, String token) {
        return new ClusterConfig(initial, token, state, strictReconfigCheck, advertisePeer,
                advertiseClient, discovery, replica, peerUrlsGiven);
    }

    /// Returns the same settings with other initial members and advertised URLs.
    public ClusterConfig with(SortedMap<String, List<URI>> initial, List<URI> advertisePeer,
            List<URI> advertiseClient) {
        return new ClusterConfig(initial, token, state, strictReconfigCheck, advertisePeer,
                advertiseClient, discovery, replica, peerUrlsGiven);
    }
}
