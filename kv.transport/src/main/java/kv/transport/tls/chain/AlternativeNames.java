package kv.transport.tls.chain;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import kv.net.IpAddresses;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.x509.GeneralName;

/// The subject alternative names of a certificate. Other kinds of names are ignored.
///
/// @param hosts DNS names
/// @param addresses IP addresses, of 4 or 16 bytes
/// @param emails email addresses
/// @param uris URIs
public record AlternativeNames(
        List<String> hosts, List<byte[]> addresses, List<String> emails, List<String> uris) {

    /// The names of a certificate without the extension.
    public static final AlternativeNames NONE =
            new AlternativeNames(List.of(), List.of(), List.of(), List.of());

    static AlternativeNames read(ASN1Encodable extension) {
        AlternativeNames names = of(Asn1.elements(extension));
        names.addresses.forEach(AlternativeNames::address);
        names.uris.forEach(NameSyntax::uriHost);
        return names;
    }

    /// Groups ASN.1 general names by their kind, without checking their syntax.
    static AlternativeNames of(List<ASN1Encodable> names) {
        return new AlternativeNames(
                namesWithTag(names, GeneralName.dNSName).map(NameSyntax::ascii).toList(),
                namesWithTag(names, GeneralName.iPAddress).map(Asn1::taggedBytes).toList(),
                namesWithTag(names, GeneralName.rfc822Name).map(NameSyntax::ascii).toList(),
                namesWithTag(names, GeneralName.uniformResourceIdentifier).map(NameSyntax::ascii)
                        .toList());
    }

    private static Stream<ASN1Encodable> namesWithTag(List<ASN1Encodable> names, int tag) {
        return names.stream().filter(name -> Asn1.hasPrimitiveTag(name, tag));
    }

    int size() {
        return hosts.size() + addresses.size() + emails.size() + uris.size();
    }

    /// The IP addresses in Java's notation.
    public List<String> addressTexts() {
        return addresses.stream().map(bytes -> address(bytes).getHostAddress()).toList();
    }

    /// Whether the names cover a host name or an IP address. An address is compared only with
    /// addresses, and `*` stands for the whole first label.
    public boolean matchesHost(String host) {
        Optional<InetAddress> literal = IpAddresses.parse(host.replaceFirst("^\\[(.*)]$", "$1"));
        if (literal.isPresent()) {
            return addresses.stream().map(AlternativeNames::address)
                    .anyMatch(literal.get()::equals);
        }
        return host.chars().allMatch(c -> c <= Byte.MAX_VALUE) && hosts.stream().anyMatch(
                own -> matchesPattern(own.toLowerCase(Locale.ROOT), host.toLowerCase(Locale.ROOT)));
    }

    private static boolean matchesPattern(String pattern, String host) {
        String name = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
        if (!NameSyntax.isHostName(name)) {
            return !name.isEmpty() && pattern.equals(host);
        }
        int dot = name.indexOf('.');
        return pattern.equals(host) || pattern.equals(name)
                || dot > 0 && pattern.equals("*" + name.substring(dot));
    }

    /// Converts the bytes of an IP address. An IPv4-mapped IPv6 address becomes the IPv4 address.
    static InetAddress address(byte[] bytes) {
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("an IP address has " + bytes.length + " bytes", e);
        }
    }
}
