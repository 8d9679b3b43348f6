package kv.member.cluster;

import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Collectors;
import kv.member.cluster.dns.HostAddresses;
import kv.member.config.ClusterConfig;
import kv.member.config.RefusedStart;

/// Checks that the peer URLs which an initial member advertises are those in `--initial-cluster`,
/// because all members derive their ids from that list. The URLs may name a host differently, such
/// as by its address, if they lead to the same one.
public final class FoundingUrls {

    private static final String REFUSAL = "discovery failed";

    private FoundingUrls() {
    }

    /// Compares the two lists.
    ///
    /// @param name the member's name
    /// @param hosts compares URLs that differ
    /// @throws RefusedStart when a URL is in only one of the two flags, with etcd's text
    public static void check(String name, ClusterConfig cluster, HostAddresses hosts) {
        List<URI> named = cluster.initial().get(name);
        List<URI> advertised = cluster.advertisePeer();
        String why = why(advertised, named);
        try {
            if (hosts.same(advertised, named)) {
                return;
            }
        } catch (UnknownHostException e) {
            why = "failed to resolve " + e.getMessage();
        }
        String flag = "--initial-advertise-peer-urls";
        for (URI url : named) {
            if (!advertised.contains(url)) {
                throw RefusedStart.because(REFUSAL, "--initial-cluster has " + name + "=" + url
                        + " but missing from " + flag + "=" + joined(advertised) + " ("
                        + why + ")").advise(
                        "give both flags the same URLs, or omit --initial-cluster");
            }
        }
        for (URI url : advertised) {
            if (!named.contains(url)) {
                throw RefusedStart.because(REFUSAL, flag + " has " + url + " but missing from "
                        + "--initial-cluster=" + named.stream().map(one -> name + "=" + one)
                                .collect(Collectors.joining(","))).advise(
                        "give both flags the same URLs, or omit --initial-cluster");
            }
        }
    }

    private static String why(List<URI> advertised, List<URI> named) {
        return advertised.size() == named.size()
                ? "resolved urls: \"" + advertised.getFirst() + "\" != \"" + named.getFirst() + "\""
                : "len(" + quoted(advertised) + ") != len(" + quoted(named) + ")";
    }

    private static String joined(List<URI> urls) {
        return urls.stream().map(URI::toString).collect(Collectors.joining(","));
    }

    private static String quoted(List<URI> urls) {
        return urls.stream().map(url -> "\"" + url + "\"")
                .collect(Collectors.joining(" ", "[", "]"));
    }
}
