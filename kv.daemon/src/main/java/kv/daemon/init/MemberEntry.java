package kv.daemon.init;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kv.net.IpAddresses;

/// A member in the description of a cluster. The command line names it as `NAME=HOST[,HOST...]`.
///
/// @param hosts IP addresses and host names; the member advertises the first
/// @param replica null for a voter, so that kvd 0.7.0 can read a description without replicas
record MemberEntry(String name, List<String> hosts, FirstStart firstStart, Boolean replica) {

    private static final String DNS_LABEL = "[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?";
    private static final int MAX_HOST_CHARS = 253;

    /// What a member does if it starts without data. The sole founder of a cluster that has grown
    /// has both lists, and joins.
    ///
    /// @param founders the value of `initial-cluster`; empty if the member was added later
    /// @param join the client URLs at which it joins; empty if it founds the cluster
    /// @param replaces whether it first removes its former entry from the cluster
    record FirstStart(String founders, String join, boolean replaces) {
    }

    /// @throws InitRefusal if the text is not a valid `NAME=HOST[,HOST...]`
    static MemberEntry parse(String text) {
        String[] parts = text.split("=", 2);
        if (parts.length < 2) {
            throw new InitRefusal("\"" + text + "\" is neither a command nor a member; write a"
                    + " member as NAME=HOST, such as m1=10.0.0.1");
        }
        // The Debian package has founded a cluster in /var/lib/kvd/default.
        if (!parts[0].matches("[A-Za-z0-9][A-Za-z0-9._-]{0,62}") || parts[0].equals("default")) {
            throw new InitRefusal("the member's name \"" + parts[0] + "\" must have up to 63"
                    + " letters, digits and . _ -, and must not be \"default\"");
        }
        return new MemberEntry(parts[0], Stream.of(parts[1].split(",", -1))
                .map(host -> requireValidHost(host.replaceFirst("^\\[(.*:.*)]$", "$1"))).toList(),
                new FirstStart("", "", false), null);
    }

    MemberEntry with(FirstStart start) {
        return new MemberEntry(name, hosts, start, replica);
    }

    MemberEntry asReplica(boolean isReplica) {
        return new MemberEntry(name, hosts, firstStart, isReplica ? Boolean.TRUE : null);
    }

    boolean isReplica() {
        return Boolean.TRUE.equals(replica);
    }

    private static String requireValidHost(String host) {
        Optional<InetAddress> address = IpAddresses.parse(host);
        boolean valid = address.isPresent()
                ? !address.get().isAnyLocalAddress() && !host.contains("%")
                : host.length() <= MAX_HOST_CHARS
                        && host.matches("(" + DNS_LABEL + "\\.)*" + DNS_LABEL)
                        && !host.matches("[0-9.]+");
        if (!valid) {
            throw new InitRefusal("\"" + host + "\" is no IP address or host name at which others"
                    + " can reach a member. Ports have flags, such as --client-port");
        }
        return host;
    }

    String url(int port) {
        String host = hosts.getFirst();
        return "https://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    /// The URL to listen on. It has `0.0.0.0` in place of a host name, which cannot be bound.
    String listenUrl(int port) {
        return IpAddresses.parse(hosts.getFirst()).isPresent() ? url(port)
                : "https://0.0.0.0:" + port;
    }

    /// The hosts for the peer certificate. A member on any loopback address also gets 127.0.0.1,
    /// because its connections come from there, and peers check that source address too.
    List<String> peerHosts() {
        return IpAddresses.parse(hosts.getFirst()).filter(InetAddress::isLoopbackAddress).isEmpty()
                ? hosts : Stream.concat(hosts.stream(), Stream.of("127.0.0.1")).distinct().toList();
    }
}
