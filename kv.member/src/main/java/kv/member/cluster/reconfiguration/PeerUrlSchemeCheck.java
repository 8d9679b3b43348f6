package kv.member.cluster.reconfiguration;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.member.cluster.MemberPrograms;
import kv.member.cluster.version.EtcdRelease;
import kv.net.Url;

/// Decides whether peer URLs of a transport plugin or a Unix socket may be proposed. The apply loop
/// accepts any scheme, because its result must not depend on a member's plugins. Any thread.
///
/// @param canDial whether this member has a transport for a scheme
/// @param programs returns whether all members run kvd
/// @param mayHaveEtcdBefore whether a member may run etcd before a release
public record PeerUrlSchemeCheck(Predicate<String> canDial, Supplier<MemberPrograms> programs,
        Predicate<EtcdRelease> mayHaveEtcdBefore) {

    /// Earlier releases panic at the URL of a Unix socket, unless it has the form `host:port`.
    private static final EtcdRelease FIRST_WITH_SOCKET_PATHS =
            EtcdRelease.parse("3.5.13").orElseThrow();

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
        if (urls.stream().anyMatch(PeerUrlSchemeCheck::isSocketPath)
                && mayHaveEtcdBefore.test(FIRST_WITH_SOCKET_PATHS)) {
            throw new KvException(StatusCode.FAILED_PRECONDITION, "etcd before "
                    + FIRST_WITH_SOCKET_PATHS + " cannot run beside a peer URL of a Unix socket,"
                    + " unless it has the form unix://name:number; try again when all members run"
                    + " a later release or kvd, and are connected");
        }
    }

    private static boolean isSocketPath(String text) {
        Url url = Url.parse(text);
        return url.isUnix() && !(url.path().isEmpty() && url.authority().matches("[^:]*:[0-9]+"));
    }

    private static List<String> pluginSchemes(List<String> urls) {
        return urls.stream().map(Url::parse).filter(url -> !url.hasEtcdScheme()).map(Url::scheme)
                .toList();
    }
}
