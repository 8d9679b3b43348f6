package kv.client.advice;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.report.ClientTlsReport;
import kv.client.advice.Advice.Level;
import kv.client.cluster.MemberView;
import kv.client.cluster.Topic;
import kv.client.members.MemberFigures;
import kv.client.metrics.Scrape;
import kv.net.Url;

/// Rules about certificates and open doors. Stateless.
final class SecurityRules {

    private static final Duration MONTH = Duration.ofDays(30);
    private static final String EXPIRED = " has expired.";
    private static final List<String> ENABLE_AUTH =
            List.of("user add root", "user grant-role root root", "auth enable");

    private SecurityRules() {
    }

    /// Names members together if their certificates end together, as those of one `init` do.
    static Stream<Advice> certificates(Evidence evidence) {
        Map<String, Set<String>> namesByEnd = new TreeMap<>();
        for (MemberView member : evidence.view().members()) {
            expiry(evidence, member).flatMap(expiry -> nearEnd(evidence, expiry)).ifPresent(end ->
                    namesByEnd.computeIfAbsent(end, absent -> new TreeSet<>())
                            .add(member.shownName()));
        }
        return namesByEnd.entrySet().stream().map(end -> Advice.of(
                end.getKey().equals(EXPIRED) ? Level.PROBLEM : Level.WARNING,
                "A certificate of " + String.join(", ", end.getValue()) + end.getKey(),
                "Replace the files; the server reads them again by itself. If kvd init has made"
                        + " them, use kvd init renew, or kvd init authority if their authority"
                        + " expires too.", Topic.EXPIRY));
    }

    static Stream<Advice> callerCertificate(Evidence evidence) {
        return evidence.callerExpiry().flatMap(expiry -> nearEnd(evidence, expiry)).stream()
                .map(end -> Advice.of(Level.WARNING, "Your own certificate" + end,
                        "Get a new one. If kvd init has made it, use kvd init renew.",
                        Topic.EXPIRY));
    }

    /// Whether a member has TLS but does not tell when its certificates end, as etcd does not.
    static boolean hasUnknownExpiry(Evidence evidence, MemberView member) {
        return member.clientUrls().stream().anyMatch(url -> url.startsWith("https:"))
                && expiry(evidence, member).isEmpty();
    }

    private static Optional<Instant> expiry(Evidence evidence, MemberView member) {
        return Optional.ofNullable(evidence.metrics().get(member.id()))
                .flatMap(metrics -> MemberFigures.of(metrics, Scrape.of("")).certificateExpiry());
    }

    /// The end of a sentence about a certificate; empty if it lasts for more than a month.
    private static Optional<String> nearEnd(Evidence evidence, Instant expiry) {
        Duration left = Duration.between(evidence.now(), expiry);
        return left.compareTo(MONTH) > 0 ? Optional.empty() : Optional.of(left.isNegative()
                ? EXPIRED : " expires in " + Text.duration(left.toSeconds()) + ".");
    }

    static Stream<Advice> unusedRootPassword(Evidence evidence) {
        return evidence.metrics().values().stream()
                .filter(metrics -> metrics.value("kvd_auth_unexpectedly_off").orElse(0) > 0)
                .limit(1).map(scrape -> new Advice(Level.WARNING,
                        "Authentication is off although --root-password-file is set.",
                        "The flag changes only a new or just restored cluster. Turn authentication"
                                + " on, or remove the flag.", ENABLE_AUTH, Topic.AUTHENTICATION));
    }

    /// Other clusters may rely on certificates alone, as under kubeadm. But `kvd init` also issues
    /// certificates to users who must not have all rights.
    static Stream<Advice> initWithoutAuth(Evidence evidence) {
        if (!isInitWithoutAuth(evidence)) {
            return Stream.empty();
        }
        return Stream.of(Advice.of(Level.WARNING, "Authentication is off, so every certificate"
                + " from kvd init may read and change all keys.",
                "Run admin/enable-auth in the folder that kvd init has written.",
                Topic.AUTHENTICATION));
    }

    /// All members must agree, because one that lags may not have applied `auth enable` yet.
    private static boolean isInitWithoutAuth(Evidence evidence) {
        Collection<ClientTlsReport> reports = evidence.findings().clientTls().values();
        return !reports.isEmpty() && reports.stream().allMatch(ClientTlsReport::initWithoutAuth);
    }

    static Stream<Advice> openToAll(Evidence evidence) {
        if (isInitWithoutAuth(evidence)) {
            return Stream.empty(); // has its own warning
        }
        String members = names(evidence, ".*");
        return evidence.checksRights().orElse(true) || members.isEmpty() ? Stream.empty()
                : Stream.of(new Advice(Level.WARNING, "Everybody who reaches " + members
                        + " over the network may read and change all keys.",
                        "Create the user root with the role root, then turn authentication on.",
                        ENABLE_AUTH, Topic.AUTHENTICATION));
    }

    static Stream<Advice> readableTraffic(Evidence evidence) {
        String members = names(evidence, "http");
        return members.isEmpty() ? Stream.empty() : Stream.of(Advice.of(Level.TIP,
                "Clients send keys, values and passwords to " + members + " without encryption.",
                "Set --cert-file and --key-file, and use https:// URLs.", Topic.TLS));
    }

    static Stream<Advice> unusedBoringSsl(Evidence evidence) {
        Set<String> names = new TreeSet<>();
        for (MemberView member : evidence.view().members()) {
            Scrape metrics = evidence.metrics().get(member.id());
            if (metrics != null && metrics.value("kvd_tls_boringssl_recommended").orElse(0) > 0) {
                names.add(member.shownName());
            }
        }
        if (names.isEmpty()) {
            return Stream.empty();
        }
        return Stream.of(Advice.of(Level.TIP, "Clients with certificates get Java's TLS at "
                + String.join(", ", names) + ", which is slower than BoringSSL after a restart.",
                "Set --tls-provider=boringssl if every client and peer certificate has an RSA,"
                        + " P-256 or P-384 key, and the key usage digitalSignature or no key usage."
                        + " Certificates from kvd init and kubeadm do. BoringSSL refuses all"
                        + " others, and clients that offer only the key exchange X448. To keep"
                        + " Java's TLS and hide this tip, set --tls-provider=auto.",
                Topic.BORINGSSL));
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
