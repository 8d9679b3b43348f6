package kv.member.cluster;

import java.util.List;
import java.util.regex.Pattern;
import kv.net.Url;

/// Checks peer URLs, which consist of scheme, host and port only. Stateless.
public final class PeerUrls {

    private static final Pattern FORM =
            Pattern.compile("https?://([^/\\s:@?#\\[\\]]*|\\[[^]]+])"
                    + ":([0-9]{1,5})|(?!https?:)[a-z][-+.a-z0-9]*://[^\\s?#]+");
    private static final Pattern OF_ETCD = Pattern.compile("(?i)\\s*(http|unix)s?:");

    private PeerUrls() {
    }

    /// Whether there is at least one URL and each is well-formed. The scheme may be a plugin's.
    public static boolean valid(List<String> urls) {
        return !urls.isEmpty() && urls.stream().allMatch(PeerUrls::valid);
    }

    private static boolean valid(String url) {
        try {
            Url.parse(url).toUri();
            return FORM.matcher(url).matches();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /// Whether a member has a URL with a scheme that etcd lacks. Never throws, because apply asks.
    static boolean needPlugin(Membership membership) {
        return membership.members().stream().flatMap(member -> member.peerUrls().stream())
                .anyMatch(url -> !OF_ETCD.matcher(url).lookingAt());
    }

    /// Returns the URLs trimmed and sorted, as they are stored.
    public static List<String> sorted(List<String> urls) {
        return urls.stream().map(String::strip).sorted().toList();
    }
}
