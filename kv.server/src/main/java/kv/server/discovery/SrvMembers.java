package kv.server.discovery;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import kv.member.cluster.dns.HostAddresses;
import kv.member.config.Discovery;
import kv.member.config.RefusedStart;
import kv.member.log.Log;
import kv.net.HostPort;
import kv.net.Url;
import kv.net.dns.LookupFailure;
import kv.net.dns.SrvTarget;

/// Reads the initial members from SRV records: `_etcd-server-ssl._tcp.DOMAIN` for https URLs and
/// `_etcd-server._tcp.DOMAIN` for http URLs. The record with this member's address gets its name,
/// the others are numbered.
///
/// As in etcd, a record is skipped if its host does not exist. Unlike etcd, a member founds no
/// cluster from a part of the answer, because the others may see another part: every question must
/// be answered, and most records must lead to an address.
final class SrvMembers {

    private static final Log LOG = Log.of(SrvMembers.class);

    private final Records records;
    private final String name;
    private final List<URI> advertised;
    private final HostAddresses.LookUp hosts;
    private final List<String> failures = new ArrayList<>();
    private final List<String> skipped = new ArrayList<>();
    private boolean unanswered;

    /// Finds the records of a service in a domain.
    interface Records {
        List<SrvTarget> find(String service, String domain) throws LookupFailure;
    }

    /// @param records finds the records of a service in a domain
    /// @param hosts finds the addresses of their hosts
    /// @param name the name of this member
    /// @param advertised the peer URLs of this member
    SrvMembers(Records records, HostAddresses.LookUp hosts,
            String name, List<URI> advertised) {
        this.hosts = hosts;
        this.records = records;
        this.name = name;
        this.advertised = advertised;
    }

    /// Finds the initial members and returns them in the format of `--initial-cluster`.
    ///
    /// @throws RefusedStart if there are no records, none for this member, or only a part of them
    String find(Discovery.Srv settings) {
        String members = all(settings);
        if (unanswered || skipped.size() >= members.split(",").length) {
            throw RefusedStart.because("discovery failed", "error setting up initial cluster: "
                    + "DNS has given only a part of the members (" + members + "): "
                    + String.join("; ", failures))
                    .advise("start again when DNS answers and all hosts have addresses, or remove "
                            + "the SRV records of those that no longer exist");
        }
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
        Set<InetSocketAddress> own = ownAddresses();
        List<String> members = new ArrayList<>();
        members.addAll(lookUp("https", "etcd-server-ssl" + suffix, settings.domain(), own));
        members.addAll(lookUp("http", "etcd-server" + suffix, settings.domain(), own));
        if (members.isEmpty()) {
            throw RefusedStart.because("discovery failed",
                    "error setting up initial cluster: " + String.join("; ", failures))
                    .advise("check the SRV records of " + settings.domain());
        }
        return String.join(",", members);
    }

    private List<String> lookUp(String scheme, String service, String domain,
            Set<InetSocketAddress> own) {
        List<String> members = new ArrayList<>();
        try {
            int number = 0;
            for (SrvTarget target : records.find(service, domain)) {
                List<InetAddress> addresses = resolve(target);
                boolean self = addresses.stream().anyMatch(
                        host -> own.contains(new InetSocketAddress(host, target.port())));
                if (!addresses.isEmpty()) {
                    members.add((self ? name : number++) + "=" + scheme + "://" + target.host()
                            + ":" + target.port());
                }
            }
        } catch (UnknownHostException e) {
            unanswered |= !isAbsent(e);
            failures.add("error querying DNS SRV records for _" + service + " " + e.getMessage());
        }
        LOG.info("get cluster for " + (scheme.equals("https") ? "etcd-server-ssl" : "etcd-server")
                + " SRV", "service-scheme", scheme, "service-name", service,
                "server-name", name, "discovery-srv", domain,
                "advertise-peer-urls", advertised, "found-cluster", members);
        return members;
    }

    /// The addresses of a record's host; none if the record is skipped.
    private List<InetAddress> resolve(SrvTarget target) {
        try {
            return hosts.of(target.host());
        } catch (UnknownHostException e) {
            LOG.warn("skipping an SRV record whose host has no address", "error", e);
            unanswered |= !isAbsent(e);
            failures.add(e.getMessage());
            skipped.add(target.host());
            return List.of();
        }
    }

    private static boolean isAbsent(UnknownHostException failure) {
        return failure instanceof LookupFailure known && known.isAbsent();
    }

    private Set<InetSocketAddress> ownAddresses() {
        Set<InetSocketAddress> addresses = new HashSet<>();
        try {
            for (URI url : advertised) {
                HostPort own = Url.of(url).address();
                hosts.of(own.host()).forEach(
                        host -> addresses.add(new InetSocketAddress(host, own.port())));
            }
        } catch (UnknownHostException e) {
            throw RefusedStart.because("discovery failed",
                    "error setting up initial cluster: " + e.getMessage())
                    .advise("check the hosts of --initial-advertise-peer-urls");
        }
        return addresses;
    }
}
