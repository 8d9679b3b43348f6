package kv.server.discovery;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import kv.member.cluster.dns.LookupFailure;
import kv.member.cluster.dns.ServiceRecords.Target;
import kv.member.config.Discovery;
import kv.member.config.RefusedStart;
import kv.member.log.Log;

/// Reads the initial members from SRV records: `_etcd-server-ssl._tcp.DOMAIN` for https URLs and
/// `_etcd-server._tcp.DOMAIN` for http URLs. The record with this member's address gets its name,
/// the others are numbered.
final class SrvMembers {

    private static final Log LOG = Log.of(SrvMembers.class);

    private final BiFunction<String, String, List<Target>> records;
    private final String name;
    private final List<URI> advertised;
    private final List<String> failures = new ArrayList<>();

    /// @param records finds the records of a service in a domain
    /// @param name the name of this member
    /// @param advertised the peer URLs of this member
    SrvMembers(BiFunction<String, String, List<Target>> records, String name,
            List<URI> advertised) {
        this.records = records;
        this.name = name;
        this.advertised = advertised;
    }

    /// Finds the initial members and returns them in the format of `--initial-cluster`.
    ///
    /// @throws RefusedStart if there are no records, or none for this member
    String find(Discovery.Srv settings) {
        String members = all(settings);
        if (!("," + members).contains("," + name + "=")) {
            throw RefusedStart.because("discovery failed", "error setting up initial cluster: "
                    + "cannot find local etcd member \"" + name + "\" in SRV records")
                    .advise("set --initial-advertise-peer-urls to the address in a record");
        }
        return members;
    }

    /// Returns the members in the same format. This member need not be one of them.
    ///
    /// @throws RefusedStart if there are none
    String all(Discovery.Srv settings) {
        String suffix = settings.service().isEmpty() ? "" : "-" + settings.service();
        List<String> members = new ArrayList<>();
        members.addAll(lookUp("https", "etcd-server-ssl" + suffix, settings.domain()));
        members.addAll(lookUp("http", "etcd-server" + suffix, settings.domain()));
        if (members.isEmpty()) {
            throw RefusedStart.because("discovery failed",
                    "error setting up initial cluster: " + String.join("; ", failures))
                    .advise("check the SRV records of " + settings.domain());
        }
        return String.join(",", members);
    }

    private List<String> lookUp(String scheme, String service, String domain) {
        List<String> members = new ArrayList<>();
        try {
            Set<InetSocketAddress> own = addresses();
            int number = 0;
            for (Target target : records.apply(service, domain)) {
                boolean self = Arrays.stream(InetAddress.getAllByName(target.host()))
                        .anyMatch(host -> own.contains(
                                new InetSocketAddress(host, target.port())));
                members.add((self ? name : number++) + "=" + scheme + "://" + target.host() + ":"
                        + target.port());
            }
        } catch (LookupFailure | UnknownHostException e) {
            failures.add("error querying DNS SRV records for _" + service + " " + e.getMessage());
        }
        LOG.info("get cluster for " + (scheme.equals("https") ? "etcd-server-ssl" : "etcd-server")
                + " SRV", "service-scheme", scheme, "service-name", service,
                "server-name", name, "discovery-srv", domain,
                "advertise-peer-urls", advertised, "found-cluster", members);
        return members;
    }

    private Set<InetSocketAddress> addresses() throws UnknownHostException {
        Set<InetSocketAddress> addresses = new HashSet<>();
        for (URI url : advertised) {
            for (InetAddress host : InetAddress.getAllByName(url.getHost())) {
                addresses.add(new InetSocketAddress(host, url.getPort()));
            }
        }
        return addresses;
    }
}
