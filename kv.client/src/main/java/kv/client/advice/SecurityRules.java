package kv.client.advice;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.client.advice.Advice.Level;
import kv.client.cluster.MemberView;
import kv.client.members.MemberFigures;
import kv.client.metrics.Scrape;
import kv.net.Url;

/// Rules about certificates and open doors. Stateless.
final class SecurityRules {

    private static final Duration MONTH = Duration.ofDays(30);
    private SecurityRules() {
    }

    static Stream<Advice> certificates(Evidence evidence) {
        return evidence.each((member, metrics) ->
                MemberFigures.of(metrics, Scrape.of("")).certificateExpiry().flatMap(expiry -> {
                    Duration left = Duration.between(evidence.now(), expiry);
                    return left.compareTo(MONTH) > 0 ? Optional.empty() : Optional.of(Advice.of(
                            left.isNegative() ? Level.PROBLEM : Level.WARNING,
                            "A certificate of " + member.shownName() + (left.isNegative()
                                    ? " has expired." : " expires in "
                                    + Text.duration(left.toSeconds()) + "."),
                            "Replace the files; the server reads them again by itself.",
                            Advice.MEMBERS));
                }));
    }

    static Stream<Advice> openToAll(Evidence evidence) {
        String members = names(evidence, ".*");
        return evidence.checksRights().orElse(true) || members.isEmpty() ? Stream.empty()
                : Stream.of(new Advice(Level.WARNING, "Everybody who reaches " + members
                        + " over the network may read and change all keys.",
                        "Create the user root with the role root, then turn authentication on.",
                        List.of("user add root", "user grant-role root root", "auth enable"),
                        Advice.ACCESS));
    }

    static Stream<Advice> readableTraffic(Evidence evidence) {
        String members = names(evidence, "http");
        return members.isEmpty() ? Stream.empty() : Stream.of(Advice.of(Level.TIP,
                "Clients send keys, values and passwords to " + members + " without encryption.",
                "Set --cert-file and --key-file, and use https:// URLs.", ""));
    }

    private static String names(Evidence evidence, String scheme) {
        return evidence.view().members().stream()
                .filter(member -> isPublic(member, scheme))
                .map(MemberView::shownName).collect(Collectors.joining(", "));
    }

    /// Whether clients on other machines can reach the member.
    static boolean isPublic(MemberView member) {
        return isPublic(member, ".*");
    }

    private static boolean isPublic(MemberView member, String scheme) {
        return member.clientUrls().stream().map(SecurityRules::url).flatMap(Optional::stream)
                .anyMatch(url -> url.scheme().matches(scheme) && !url.isLoopback());
    }

    /// Parses a client URL. Addresses without a host, such as Unix sockets, are empty.
    private static Optional<Url> url(String text) {
        try {
            return Optional.of(Url.parse(text))
                    .filter(url -> url.scheme().startsWith("http") && !url.host().isEmpty());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
