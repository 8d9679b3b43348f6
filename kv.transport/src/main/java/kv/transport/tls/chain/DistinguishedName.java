package kv.transport.tls.chain;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.ASN1BMPString;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1IA5String;
import org.bouncycastle.asn1.ASN1NumericString;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1PrintableString;
import org.bouncycastle.asn1.ASN1Set;
import org.bouncycastle.asn1.ASN1T61String;
import org.bouncycastle.asn1.ASN1UTF8String;
import org.bouncycastle.asn1.x509.X509ObjectIdentifiers;

/// The subject or the issuer of a certificate.
///
/// @param encoded the ASN.1 encoding; two names are the same only if these bytes are equal
/// @param commonName the last common name (CN), also if it is joined with other attributes
record DistinguishedName(ByteBuffer encoded, Optional<String> commonName) {

    /// The characters of an ASN.1 PrintableString, plus `*` and `&`, which ASN.1 does not allow but
    /// authorities use.
    private static final Pattern PRINTABLE = Pattern.compile("[A-Za-z0-9 '()+,./:=?*&-]*");
    private static final Pattern NUMERIC = Pattern.compile("[0-9 ]*");
    private static final Pattern ASCII = Pattern.compile("\\p{ASCII}*");
    private static final Pattern UCS_2 =
            Pattern.compile("[\\x{0}-\\x{d7ff}\\x{e000}-\\x{fdcf}\\x{fdf0}-\\x{fffd}]*");

    static DistinguishedName read(ASN1Encodable name) {
        Optional<String> commonName = Optional.empty();
        for (ASN1Encodable part : Asn1.elements(name)) {
            for (ASN1Encodable attribute : ASN1Set.getInstance(part)) {
                List<ASN1Encodable> pair = Asn1.elements(attribute);
                String text = text(pair.get(1));
                if (X509ObjectIdentifiers.commonName.equals(
                        ASN1ObjectIdentifier.getInstance(pair.getFirst()))) {
                    commonName = Optional.of(text);
                }
            }
        }
        return new DistinguishedName(ByteBuffer.wrap(Asn1.encode(name)), commonName);
    }

    private static String text(ASN1Encodable value) {
        return switch (value) {
            case ASN1UTF8String text -> text.getString();
            case ASN1T61String text -> text.getString();
            case ASN1PrintableString text -> requireCharacters(PRINTABLE, text.getString());
            case ASN1NumericString text -> requireCharacters(NUMERIC, text.getString());
            case ASN1IA5String text -> requireCharacters(ASCII, text.getString());
            case ASN1BMPString text ->
                    requireCharacters(UCS_2, text.getString()).replaceFirst("\0\\z", "");
            default -> throw new IllegalArgumentException("an attribute has an unsupported type");
        };
    }

    private static String requireCharacters(Pattern characters, String text) {
        Asn1.require(characters.matcher(text).matches(),
                "an attribute has a character that its string type does not allow");
        return text;
    }
}
