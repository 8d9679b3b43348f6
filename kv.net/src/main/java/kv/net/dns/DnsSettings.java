package kv.net.dns;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import kv.net.IpAddresses;

/// The content of `/etc/resolv.conf`, with Go's defaults and limits.
///
/// @param configuredServers the name servers that the file lists, at most three
/// @param searchDomains the domains that complete a name
/// @param options the value of each option, which is empty for a switch
record DnsSettings(List<InetAddress> configuredServers, List<String> searchDomains,
        Map<String, String> options) {

    private static final int MAX_SERVERS = 3;
    private static final int MAX_DOTS = 15;
    private static final int MAX_OPTION_VALUE = 3_600;
    private static final int DEFAULT_TIMEOUT_SECONDS = 5;
    private static final int DEFAULT_ATTEMPTS = 2;

    /// @param ownName the name of this machine, whose domain is searched if the file names none
    static DnsSettings parse(List<List<String>> lines, String ownName) {
        List<InetAddress> servers = new ArrayList<>();
        List<String> search = List.of();
        Map<String, String> options = new HashMap<>();
        for (List<String> line : lines) {
            List<String> values = line.subList(1, line.size());
            switch (line.getFirst()) {
                case "nameserver" -> values.stream().findFirst().flatMap(IpAddresses::parse)
                        .ifPresent(servers::add);
                case "domain" -> search = values.isEmpty() ? search : values.subList(0, 1);
                case "search" -> search = values;
                case "options" -> values.stream().map(option -> option.split(":", 2)).forEach(
                        option -> options.put(option[0], option.length > 1 ? option[1] : ""));
                default -> {
                    // Other settings do not concern this resolver.
                }
            }
        }
        if (search.isEmpty() && ownName.contains(".")) {
            search = List.of(ownName.substring(ownName.indexOf('.') + 1));
        }
        return new DnsSettings(servers.stream().limit(MAX_SERVERS).toList(), search, options);
    }

    /// The name servers to query; the loopback addresses if the file lists none.
    List<InetAddress> servers() {
        return configuredServers.isEmpty()
                ? List.of(IpAddresses.literal("127.0.0.1"), IpAddresses.literal("::1"))
                : configuredServers;
    }

    /// The absolute names that a name may stand for, in the order in which they are tried.
    List<String> candidateNames(String name) {
        List<String> names = new ArrayList<>();
        if (!name.endsWith(".")) {
            searchDomains.forEach(domain ->
                    names.add(name + "." + DomainNames.withoutFinalDot(domain) + "."));
        }
        long dots = name.chars().filter(c -> c == '.').count();
        boolean asItIsFirst = dots >= Math.min(intOption("ndots", 1), MAX_DOTS);
        names.add(asItIsFirst ? 0 : names.size(), DomainNames.withoutFinalDot(name) + ".");
        // RFC 7686 keeps the names of Tor out of DNS.
        return !DomainNames.isValid(name) ? List.of() : names.stream().filter(DomainNames::isValid)
                .filter(full -> !full.toLowerCase(Locale.ROOT).endsWith(".onion.")).toList();
    }

    /// The time limit for one question to one server.
    int timeoutMs() {
        return Math.max(intOption("timeout", DEFAULT_TIMEOUT_SECONDS), 1) * 1_000;
    }

    /// How often each server is asked.
    int attempts() {
        return Math.max(intOption("attempts", DEFAULT_ATTEMPTS), 1);
    }

    /// Whether successive lookups start with different name servers (option `rotate`).
    boolean rotatesServers() {
        return hasAnyOption("rotate");
    }

    boolean usesTcp() {
        return hasAnyOption("use-vc", "usevc", "tcp");
    }

    /// Whether the questions for IPv4 and IPv6 addresses must not be sent at the same time.
    boolean queriesSequentially() {
        return hasAnyOption("single-request", "single-request-reopen");
    }

    private boolean hasAnyOption(String... names) {
        return Stream.of(names).anyMatch(options::containsKey);
    }

    private int intOption(String option, int standard) {
        String value = options.getOrDefault(option, "");
        return value.matches("[0-9]{1,9}")
                ? Math.min(Integer.parseInt(value), MAX_OPTION_VALUE) : standard;
    }
}
