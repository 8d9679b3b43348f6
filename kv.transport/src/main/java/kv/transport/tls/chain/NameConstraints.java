package kv.transport.tls.chain;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kv.net.IpAddresses;
import org.bouncycastle.asn1.ASN1Encodable;

/// The names for which an authority may issue certificates. The constraints apply to alternative
/// names only, never to the subject. Each IP address in them is followed by its network mask.
///
/// @param permitted the permitted names by kind; a kind without any entry is unrestricted
/// @param excluded names that are refused even if they are permitted
/// @param allKindsSupported false if there are constraints on other kinds of names, which are
///     ignored
record NameConstraints(AlternativeNames permitted, AlternativeNames excluded,
        boolean allKindsSupported) {

    static NameConstraints read(ASN1Encodable extension) {
        List<ASN1Encodable> parts = Asn1.elements(extension);
        Asn1.require(parts.size() == 1 || parts.size() == 2
                && Asn1.hasConstructedTag(parts.getFirst(), 0)
                && Asn1.hasConstructedTag(parts.getLast(), 1), "unexpected structure");
        List<ASN1Encodable> permitted = subtreeBases(parts, 0);
        List<ASN1Encodable> excluded = subtreeBases(parts, 1);
        int count = permitted.size() + excluded.size();
        Asn1.require(count > 0, "empty");
        AlternativeNames allowed = checked(AlternativeNames.of(permitted));
        AlternativeNames refused = checked(AlternativeNames.of(excluded));
        return new NameConstraints(allowed, refused, allowed.size() + refused.size() == count);
    }

    private static List<ASN1Encodable> subtreeBases(List<ASN1Encodable> parts, int tag) {
        return parts.stream().filter(part -> Asn1.hasConstructedTag(part, tag))
                .flatMap(part -> Asn1.taggedElements(part).stream())
                .map(subtree -> Asn1.elements(subtree).getFirst()).toList();
    }

    private static AlternativeNames checked(AlternativeNames bases) {
        Asn1.require(bases.hosts().stream().allMatch(NameConstraints::isDomain)
                && bases.uris().stream().allMatch(base -> isDomain(base) && !isAddress(base))
                && bases.emails().stream().allMatch(base -> base.contains("@")
                        ? NameSyntax.parseMailbox(base).isPresent() : isDomain(base)),
                "a constraint is not a domain");
        Asn1.require(bases.addresses().stream().allMatch(NameConstraints::isNetwork),
                "a constraint is not a network");
        return bases;
    }

    private static boolean isDomain(String base) {
        return NameSyntax.isDomain(base.length() > 1 ? base.replaceFirst("^\\.", "") : base);
    }

    private static boolean isAddress(String host) {
        return host.startsWith("[") || IpAddresses.parse(host).isPresent();
    }

    private static boolean isNetwork(byte[] base) {
        int half = base.length / 2;
        BigInteger mask = new BigInteger(1, base, half, half);
        return (base.length == 8 || base.length == 32) && (mask.signum() == 0
                || mask.getLowestSetBit() + mask.bitCount() == half * Byte.SIZE);
    }

    /// The first of the names that the authority may not certify. A malformed name always counts,
    /// even if there is no constraint on its kind.
    Optional<String> firstViolatingName(AlternativeNames names) {
        return Stream.of(
                names.addresses().stream()
                        .filter(name -> refuses(AlternativeNames::addresses, name,
                                NameConstraints::inNetwork, NameConstraints::inNetwork))
                        .map(name -> AlternativeNames.address(name).getHostAddress()),
                names.hosts().stream().filter(name -> !NameSyntax.isDomain(name)
                        || refusesDomain(AlternativeNames::hosts, name)),
                names.uris().stream().filter(name -> refusesUri(NameSyntax.uriHost(name))),
                names.emails().stream().filter(
                        name -> NameSyntax.parseMailbox(name).map(this::refusesEmail).orElse(true)))
                .flatMap(Function.identity()).findFirst();
    }

    private boolean refusesDomain(Function<AlternativeNames, List<String>> kind, String name) {
        return refuses(kind, name, NameConstraints::inDomain, NameConstraints::mayBeInDomain);
    }

    private boolean refusesUri(String host) {
        return host.isEmpty() || isAddress(host) || refusesDomain(AlternativeNames::uris, host);
    }

    private boolean refusesEmail(NameSyntax.Mailbox mailbox) {
        return refuses(AlternativeNames::emails, mailbox.domain(),
                orMailbox(mailbox, NameConstraints::inDomain),
                orMailbox(mailbox, NameConstraints::mayBeInDomain));
    }

    private static BiPredicate<String, String> orMailbox(
            NameSyntax.Mailbox mailbox, BiPredicate<String, String> domains) {
        return (domain, base) -> base.contains("@")
                ? NameSyntax.parseMailbox(base).equals(Optional.of(mailbox))
                : domains.test(domain, base);
    }

    private <T> boolean refuses(Function<AlternativeNames, List<T>> kind, T name,
            BiPredicate<T, T> permits, BiPredicate<T, T> excludes) {
        List<T> bases = kind.apply(permitted);
        return !bases.isEmpty() && bases.stream().noneMatch(base -> permits.test(name, base))
                || kind.apply(excluded).stream().anyMatch(base -> excludes.test(name, base));
    }

    /// Whether a name is within the domain `base`. A base that begins with a dot matches only
    /// subdomains.
    private static boolean inDomain(String name, String base) {
        String suffix = base.isEmpty() || base.startsWith(".") ? base : "." + base;
        return name.equalsIgnoreCase(base)
                || name.toLowerCase(Locale.ROOT).endsWith(suffix.toLowerCase(Locale.ROOT));
    }

    /// Like [#inDomain], but also true for a wildcard name that could match `base`.
    private static boolean mayBeInDomain(String name, String base) {
        return inDomain(name, base) || name.startsWith("*") && name.contains(".")
                && base.contains(".") && name.substring(name.indexOf('.'))
                        .equalsIgnoreCase(base.substring(base.indexOf('.')));
    }

    private static boolean inNetwork(byte[] address, byte[] base) {
        int size = address.length;
        return base.length == 2 * size
                && AlternativeNames.address(address).getClass()
                        == AlternativeNames.address(Arrays.copyOf(base, size)).getClass()
                && IntStream.range(0, size)
                        .allMatch(i -> ((address[i] ^ base[i]) & base[size + i]) == 0);
    }
}
