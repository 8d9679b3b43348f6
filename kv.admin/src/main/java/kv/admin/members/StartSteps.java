package kv.admin.members;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.Member;

/// How to start a member that was just added.
///
/// @param name its name, which the list lacks until it has started
/// @param members all members, with the new one
record StartSteps(String name, Member added, List<Member> members) {

    /// The command line. Its files have the names that `kvd init` gives them.
    String command() {
        String cluster = members.stream().flatMap(this::namedUrls).collect(Collectors.joining(","));
        List<String> own = added.getPeerURLsList();
        return "kvd --name " + name
                + " --initial-advertise-peer-urls " + quoted(String.join(",", own))
                + " --listen-peer-urls " + quoted(own.stream().map(StartSteps::listenUrl).distinct()
                        .collect(Collectors.joining(",")))
                + " --initial-cluster " + quoted(cluster) + " --initial-cluster-state existing"
                + (hasPeerTls() ? " --peer-cert-file peer.pem --peer-key-file peer.key"
                        + " --peer-trusted-ca-file peer-ca.pem --peer-client-cert-auth" : "")
                + secureClientUrl().map(url -> " --advertise-client-urls " + quoted(url)
                        + " --listen-client-urls " + quoted(listenUrl(url))
                        + " --cert-file server.pem --key-file server.key"
                        + " --trusted-ca-file ca.pem --client-cert-auth").orElse("");
    }

    /// Where the certificates come from; empty if the cluster has no TLS.
    Optional<String> preparation() {
        if (!hasPeerTls() && secureClientUrl().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("If kvd init has made this cluster, run \"kvd init member "
                + quoted(name + "=" + host()) + "\" and follow its steps instead of the command"
                + " below" + (added.getIsLearner() ? "; then promote the member here."
                        : "; they need a quorum without the new member.")
                + " Otherwise get certificates for " + host() + " from the cluster's authorities,"
                + " and adapt the command to the TLS settings and revocation lists of the others.");
    }

    static boolean isHttps(String url) {
        return url.startsWith("https://");
    }

    private boolean hasPeerTls() {
        return added.getPeerURLsList().stream().anyMatch(StartSteps::isHttps);
    }

    /// The new member's host, with the port at which another member serves clients over TLS.
    private Optional<String> secureClientUrl() {
        return members.stream().flatMap(member -> member.getClientURLsList().stream())
                .filter(StartSteps::isHttps).findFirst()
                .map(url -> "https://" + host() + url.substring(url.lastIndexOf(':')));
    }

    private String host() {
        return added.getPeerURLs(0).replaceAll("^\\w+://|:\\d+$", "");
    }

    /// A member listens only at an address or at `localhost`, so another name becomes `0.0.0.0`.
    private static String listenUrl(String url) {
        return url.replaceFirst("(?<=^https?://)(?!localhost:|[\\d.]+:)[\\w.-]+:", "0.0.0.0:");
    }

    private Stream<String> namedUrls(Member member) {
        String shown = member.getID() == added.getID() ? name : member.getName();
        return member.getPeerURLsList().stream().map(url -> shown + "=" + url);
    }

    /// Makes a text one word for a shell. Names and URLs may contain any characters.
    private static String quoted(String text) {
        return text.matches("[\\w.,:/=-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
