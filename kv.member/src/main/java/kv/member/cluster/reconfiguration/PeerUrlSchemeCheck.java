package kv.member.cluster.reconfiguration;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.member.cluster.MemberPrograms;
import kv.net.Url;

/// Decides whether peer URLs with the scheme of a transport plugin may be proposed. The apply loop
/// accepts any scheme, because its result must not depend on a member's plugins. Any thread.
///
/// @param canDial whether this member has a transport for a scheme
/// @param programs returns whether all members run kvd
public record PeerUrlSchemeCheck(Predicate<String> canDial, Supplier<MemberPrograms> programs) {

    /// Checks the URLs of a new or changed member.
    ///
    /// @param present the peer URLs of all members
    /// @throws KvException if this member could not dial one of the URLs, or an etcd member might
    ///     get it: etcd panics when it applies a scheme that it does not know
    public void check(List<String> urls, List<String> present) {
        List<String> schemes = pluginSchemes(urls);
        if (!schemes.stream().allMatch(canDial)) {
            throw new KvException(ErrorCode.MEMBER_BAD_URLS);
        }
        // No etcd runs in a cluster that already has a URL with a plugin's scheme, so members that
        // have not responded do not matter then.
        if (!schemes.isEmpty() && pluginSchemes(present).isEmpty()
                && programs.get() != MemberPrograms.KVD_ALONE) {
            throw new KvException(StatusCode.FAILED_PRECONDITION, "etcd cannot run beside a peer"
                    + " URL with " + schemes.getFirst() + "://; try again when all members run kvd"
                    + " and are connected");
        }
    }

    private static List<String> pluginSchemes(List<String> urls) {
        return urls.stream().map(Url::parse).filter(url -> !url.hasEtcdScheme()).map(Url::scheme)
                .toList();
    }
}
