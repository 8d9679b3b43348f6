package kv.admin.members;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.Member;
import kv.net.Url;

/// How to start a member that was added, and has not started yet.
///
/// @param name its name, which the list lacks until it has started
/// @param members all members, with the new one
record StartSteps(String name, Member added, List<Member> members) {

    private static final Url DEFAULT_CLIENT_URL = Url.parse("http://localhost:2379");

    /// The command line. Its files have the names that `kvd init` gives them.
    String command() {
        String cluster = members.stream().flatMap(this::namedUrls).collect(Collectors.joining(","));
        List<String> own = added.getPeerURLsList();
        return "kvd --name " + name
                + " --initial-advertise-peer-urls " + quoted(String.join(",", own))
                + " --listen-peer-urls " + quoted(own.stream().map(StartSteps::listenUrl).distinct()
                        .collect(Collectors.joining(",")))
                + " --advertise-client-urls " + quoted(clientUrl())
                + " --listen-client-urls " + quoted(listenUrl(clientUrl()))
                + " --initial-cluster " + quoted(cluster) + " --initial-cluster-state existing"
                + (hasPeerTls() ? " --peer-cert-file peer.pem --peer-key-file peer.key"
                        + " --peer-trusted-ca-file peer-ca.pem --peer-client-cert-auth" : "")
                + (isHttps(clientUrl()) ? " --cert-file server.pem --key-file server.key"
                        + " --trusted-ca-file ca.pem --client-cert-auth" : "");
    }

    /// Where the certificates come from; empty if the cluster has no TLS.
    Optional<String> preparation() {
        if (!hasPeerTls() && !isHttps(clientUrl())) {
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

    /// The new member's host, with the scheme and the port at which the others serve clients.
    private String clientUrl() {
        Url model = parse(members.stream().flatMap(member -> member.getClientURLsList().stream()))
                .max(Comparator.comparing(Url::secure)).orElse(DEFAULT_CLIENT_URL);
        return model.scheme() + "://" + host() + ":" + freePort(model.port());
    }

    /// Members that share a host usually serve clients at the port below their peer port.
    private int freePort(int usual) {
        Url own = Url.parse(added.getPeerURLs(0));
        Set<Integer> taken = parse(members.stream().flatMap(member -> Stream.concat(
                        member.getPeerURLsList().stream(), member.getClientURLsList().stream())))
                .filter(url -> url.host().equals(own.host())
                        || url.isLoopback() && own.isLoopback())
                .map(Url::port).collect(Collectors.toSet());
        return !taken.contains(usual) ? usual : IntStream.iterate(own.port() - 1, port -> port + 1)
                .filter(port -> !taken.contains(port)).findFirst().orElseThrow();
    }

    /// Leaves out Unix sockets and the schemes of plugins.
    private static Stream<Url> parse(Stream<String> urls) {
        return urls.filter(url -> url.matches("https?://.*:\\d+")).map(Url::parse);
    }

    private String host() {
        return added.getPeerURLs(0).replaceAll("^\\w+://|:\\d+$", "");
    }

    /// A member listens only at an address or at `localhost`, so another name becomes `0.0.0.0`.
    private static String listenUrl(String url) {
        return url.replaceFirst("(?<=^https?://)(?!localhost:|[\\d.]+:)[\\w.-]+:", "0.0.0.0:");
    }

    /// Another member that has not started needs some name; only its URLs are compared.
    private Stream<String> namedUrls(Member member) {
        String known =
                member.getName().isEmpty() ? Long.toHexString(member.getID()) : member.getName();
        String shown = member.getID() == added.getID() ? name : known;
        return member.getPeerURLsList().stream().map(url -> shown + "=" + url);
    }

    /// Makes a text one word for a shell. Names and URLs may contain any characters.
    private static String quoted(String text) {
        return text.matches("[\\w.,:/=-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
