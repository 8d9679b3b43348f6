package kv.client.safety;

import java.util.List;
import kv.api.pb.etcdserverpb.Member;

/// Finds a new member without TLS in a cluster whose members all have it. Such a member would have
/// no certificate for the others. Stateless.
public final class PeerSchemeCheck {
    /// What users are told about such a member.
    public static final String ADVICE = "All members use TLS, so give a peer URL with https://.";

    private PeerSchemeCheck() {
    }

    /// Whether any of the URLs, as a user has typed them, has no TLS.
    public static boolean hasPlainUrl(List<String> peerUrls) {
        return peerUrls.stream().anyMatch(url -> url.matches("(?is)\\s*http://.*"));
    }

    /// Whether a new member's URLs lack the TLS that all other members use.
    public static boolean lacksTls(List<String> peerUrls, List<Member> others) {
        // A proxy lists itself as the only member, without a peer URL.
        List<String> otherUrls =
                others.stream().flatMap(member -> member.getPeerURLsList().stream()).toList();
        return hasPlainUrl(peerUrls) && !otherUrls.isEmpty()
                && otherUrls.stream().allMatch(url -> url.startsWith("https://"));
    }
}
