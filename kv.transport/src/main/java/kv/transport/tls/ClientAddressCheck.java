package kv.transport.tls;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.net.IpAddresses;
import kv.net.dns.LookupFailure;
import kv.net.dns.Resolver;

/// Checks that a client connects from an address that its certificate names, as etcd does for
/// members. The address must be among the certificate's IP addresses, or belong to one of its host
/// names. A certificate without any names passes.
final class ClientAddressCheck {

    private ClientAddressCheck() {
    }

    /// Runs the check. Blocks for DNS lookups, which may take seconds.
    ///
    /// @return the reason if the client is rejected; empty if it is accepted
    static Optional<String> fault(X509Certificate certificate, InetAddress client) {
        return fault(TlsNames.addresses(certificate), TlsNames.hosts(certificate), client,
                Resolver.SYSTEM);
    }

    /// @param addresses the IP addresses in the certificate
    /// @param hosts its host names
    static Optional<String> fault(
            List<String> addresses, List<String> hosts, InetAddress client, Resolver resolver) {
        List<String> failures = new ArrayList<>();
        boolean fits = addresses.isEmpty() && hosts.isEmpty()
                || addresses.stream().map(IpAddresses::parse).anyMatch(Optional.of(client)::equals)
                || !hosts.isEmpty() && (belongs(client, hosts, resolver, failures) || hosts.stream()
                        .anyMatch(host -> resolvesTo(host, client, resolver, failures)));
        return fits ? Optional.empty() : Optional.of("tls: \"" + NetUtil.toAddressString(client)
                + "\" does not match any of the names in the certificate "
                + (hosts.isEmpty() ? addresses : hosts) + " (Subject Alternative Name)"
                + (failures.isEmpty() ? "" : ": " + String.join("; ", failures)));
    }

    /// Whether any name of the client's address is among the certificate's (reverse lookup).
    private static boolean belongs(
            InetAddress client, List<String> hosts, Resolver resolver, List<String> failures) {
        try {
            List<String> names = resolver.names(client);
            failures.add("the address has the names " + names);
            return names.stream().anyMatch(name -> hosts.stream().anyMatch(host ->
                    host.startsWith("*.") ? name.endsWith(host.substring(1)) : name.equals(host)));
        } catch (LookupFailure e) {
            failures.add(e.getMessage());
            return false;
        }
    }

    private static boolean resolvesTo(
            String host, InetAddress client, Resolver resolver, List<String> failures) {
        try {
            return !host.isEmpty() && !host.startsWith("*")
                    && resolver.addresses(host).contains(client);
        } catch (LookupFailure e) {
            failures.add(e.getMessage());
            return false;
        }
    }
}
