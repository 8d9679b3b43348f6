package kv.member.upkeep;

import java.util.List;
import java.util.Optional;

/// The response of another member to a request for its hash.
///
/// @param id id of the other member
/// @param urls the member's peer URLs
/// @param held the hash; empty if the request failed
/// @param refusal the error of the member or the network; empty if the request succeeded
public record PeerHash(long id, List<String> urls, Optional<MemberHash> held, String refusal) {

    String name() {
        return Long.toHexString(id);
    }
}
