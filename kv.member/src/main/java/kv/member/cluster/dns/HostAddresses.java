package kv.member.cluster.dns;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import kv.member.log.Log;
import kv.member.loop.Clock;
import kv.net.Url;
import kv.net.dns.Resolver;

/// Compares URLs by the addresses of their hosts. If a name is unknown, it waits and tries again,
/// because the DNS records of a new machine may appear late.
///
/// @param lookUp finds the addresses of a host
/// @param clock for the pauses between two attempts
public record HostAddresses(LookUp lookUp, Clock clock) {

    /// Uses the system's resolver.
    public static final HostAddresses SYSTEM =
            new HostAddresses(Resolver.SYSTEM::addresses, Clock.SYSTEM);

    private static final Log LOG = Log.of(HostAddresses.class);
    /// Maximum number of attempts to resolve a name. As in etcd, they are one second apart.
    private static final int ATTEMPTS = 30;
    private static final long PAUSE_MS = 1_000;

    /// Finds the addresses of a host.
    @FunctionalInterface
    public interface LookUp {

        /// @throws UnknownHostException if it has none
        List<InetAddress> of(String host) throws UnknownHostException;
    }

    /// Whether each URL of one list has a URL with the same scheme, port and address in the other.
    ///
    /// @throws UnknownHostException if a name stays unknown for 30 seconds
    public boolean same(List<URI> one, List<URI> other) throws UnknownHostException {
        return one.size() == other.size() && covered(one, other) && covered(other, one);
    }

    private boolean covered(List<URI> urls, List<URI> by) throws UnknownHostException {
        for (URI url : urls) {
            boolean found = by.contains(url);
            for (int i = 0; i < by.size() && !found; i++) {
                found = same(url, by.get(i));
            }
            if (!found) {
                return false;
            }
        }
        return true;
    }

    private boolean same(URI one, URI other) throws UnknownHostException {
        return one.getScheme().equals(other.getScheme())
                && Url.of(one).port() == Url.of(other).port()
                && resolvable(one) && resolvable(other)
                && !Collections.disjoint(addresses(one), addresses(other));
    }

    /// Whether the addresses of a URL's host can be compared. As in etcd, those of `localhost`
    /// cannot, because the name means a different machine on each machine. The host in a
    /// plugin's URL need not be a name in DNS.
    private static boolean resolvable(URI url) {
        String host = Url.of(url).host();
        return Url.of(url).hasEtcdScheme() && !host.isEmpty() && !host.equals("localhost");
    }

    private Set<InetAddress> addresses(URI url) throws UnknownHostException {
        for (int attempt = 1; ; attempt++) {
            try {
                return new HashSet<>(lookUp.of(Url.of(url).host()));
            } catch (UnknownHostException e) {
                LOG.warn("failed to resolve URL Host", "url", url, "host", Url.of(url).authority(),
                        "retry-interval", "1s", "error", e);
                if (attempt == ATTEMPTS) {
                    throw e;
                }
                clock.delay(PAUSE_MS);
            }
        }
    }
}
