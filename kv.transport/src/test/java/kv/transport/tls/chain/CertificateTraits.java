package kv.transport.tls.chain;

import static kv.transport.tls.chain.CertificateDraft.multiValuedRdn;
import static kv.transport.tls.chain.CertificateDraft.sequence;

import io.netty.util.NetUtil;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.bouncycastle.asn1.ASN1Boolean;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERBMPString;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.DERPrintableString;
import org.bouncycastle.asn1.DERT61String;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.DERUniversalString;
import org.bouncycastle.asn1.DLTaggedObject;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.util.Strings;

/// Applies a trait of the form `kind=value` to a certificate draft. A value may be a list with
/// commas.
final class CertificateTraits {

    private static final ASN1ObjectIdentifier UNKNOWN = new ASN1ObjectIdentifier("1.2.3.4");

    private CertificateTraits() {
    }

    static void apply(CertificateDraft draft, String trait) {
        String kind = trait.substring(0, trait.indexOf('='));
        String value = trait.substring(kind.length() + 1);
        switch (kind) {
            case "key" -> draft.signer = SigningKey.of(value.replace(',', ' '));
            case "signature" -> signature(draft, value);
            case "days" -> draft.validity = value.equals("fraction")
                    ? sequence(CertificateDraft.day(-1, ".5"), CertificateDraft.day(1, ""))
                    : CertificateDraft.validityInDays(number(value, 0), number(value, 1));
            case "serial" -> draft.serial = number(value, 0);
            case "version" -> version(draft, value);
            case "subject" -> draft.subject = name(draft.name, value);
            case "issuer" -> draft.issuerName = name(draft.issuer.name, value);
            case "sent" -> draft.sent = Boolean.parseBoolean(value);
            case "trusted" -> draft.trusted = Boolean.parseBoolean(value);
            case "without" -> draft.remove(id(value));
            case "twice" -> draft.extensions.add(draft.extensions.getFirst());
            case "garbled" -> draft.set(id(value), false, DERNull.INSTANCE);
            case "critical" -> draft.extensions.replaceAll(old -> new Extension(old.getExtnId(),
                    old.getExtnId().equals(id(value)) || old.isCritical(), old.getExtnValue()));
            default -> draft.set(id(kind), false, extension(kind, value));
        }
    }

    private static void signature(CertificateDraft draft, String value) {
        draft.signature = value.replace("EC-", "");
        if (value.startsWith("EC-")) {
            draft.issuer.signer = SigningKey.of("EC secp256r1");
        }
    }

    private static void version(CertificateDraft draft, String value) {
        draft.version = number(value, 0);
        if (!value.endsWith("extensions")) {
            draft.extensions.clear();
        }
    }

    private static int number(String list, int index) {
        return Integer.parseInt(list.split(",")[index]);
    }

    private static ASN1ObjectIdentifier id(String extension) {
        return switch (extension) {
            case "ca" -> Extension.basicConstraints;
            case "usage" -> Extension.keyUsage;
            case "purposes" -> Extension.extendedKeyUsage;
            case "names" -> Extension.subjectAlternativeName;
            case "permit", "exclude" -> Extension.nameConstraints;
            case "policies" -> Extension.certificatePolicies;
            case "map" -> Extension.policyMappings;
            case "require", "nomap" -> Extension.policyConstraints;
            case "noany" -> Extension.inhibitAnyPolicy;
            case "keyid" -> Extension.subjectKeyIdentifier;
            case "issuerid" -> Extension.authorityKeyIdentifier;
            case "access" -> Extension.authorityInfoAccess;
            case "crl" -> Extension.cRLDistributionPoints;
            case "unknown" -> UNKNOWN;
            default -> throw new IllegalArgumentException(extension);
        };
    }

    private static ASN1Encodable extension(String kind, String value) {
        return switch (kind) {
            case "ca" -> list(value, word -> word.equals("true")
                    ? ASN1Boolean.TRUE : new ASN1Integer(number(word, 0)));
            case "usage" -> new KeyUsage(switch (value) {
                case "sign" -> KeyUsage.digitalSignature;
                case "encipher" -> KeyUsage.keyEncipherment | KeyUsage.dataEncipherment;
                case "certify" -> KeyUsage.keyCertSign;
                default -> 0;
            });
            case "purposes" -> list(value, CertificateTraits::purpose);
            case "names" -> list(value, CertificateTraits::generalName);
            case "permit", "exclude" -> sequence(tagged(kind.equals("permit") ? 0 : 1,
                    list(value, base -> sequence(generalName(base)))));
            case "policies" -> list(value, word -> sequence(policy(word)));
            case "map" -> sequence(list(value, CertificateTraits::policy));
            case "require" -> sequence(tagged(0, new ASN1Integer(number(value, 0))));
            case "nomap" -> sequence(tagged(0, new ASN1Integer(0)), tagged(1, new ASN1Integer(0)));
            case "noany" -> new ASN1Integer(number(value, 0));
            case "issuerid" -> sequence(tagged(0, octets(value)));
            case "access" -> sequence(sequence(UNKNOWN, generalName(value)));
            case "crl" -> sequence(sequence(new DLTaggedObject(0, value.equals("relative")
                    ? tagged(1, multiValuedRdn(common(new DERUTF8String("a"))))
                    : tagged(0, sequence(generalName(value))))));
            default -> octets(value);
        };
    }

    private static ASN1Encodable list(String words, Function<String, ASN1Encodable> element) {
        return sequence(Arrays.stream(words.split(",")).filter(word -> !word.isEmpty())
                .map(element).toArray(ASN1Encodable[]::new));
    }

    private static ASN1Encodable tagged(int tag, ASN1Encodable value) {
        return new DLTaggedObject(false, tag, value);
    }

    private static ASN1Encodable octets(String text) {
        return new DEROctetString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static ASN1Encodable purpose(String word) {
        return switch (word) {
            case "server" -> KeyPurposeId.id_kp_serverAuth;
            case "client" -> KeyPurposeId.id_kp_clientAuth;
            case "any" -> KeyPurposeId.anyExtendedKeyUsage;
            default -> UNKNOWN;
        };
    }

    private static ASN1Encodable policy(String word) {
        return word.equals("any") ? new ASN1ObjectIdentifier("2.5.29.32.0") : UNKNOWN.branch(word);
    }

    private static ASN1Encodable generalName(String name) {
        String text = name.substring(name.indexOf(':') + 1);
        return switch (name.substring(0, name.indexOf(':'))) {
            case "dns" -> tagged(GeneralName.dNSName, octets(text));
            case "email" -> tagged(GeneralName.rfc822Name, octets(text));
            case "uri" -> tagged(GeneralName.uniformResourceIdentifier, octets(text));
            case "net" -> new GeneralName(GeneralName.iPAddress, text);
            case "ip" -> tagged(GeneralName.iPAddress, NetUtil.isValidIpV4Address(text)
                    || NetUtil.isValidIpV6Address(text) ? new DEROctetString(
                            NetUtil.createByteArrayFromIpAddressString(text)) : octets(text));
            default -> new DLTaggedObject(GeneralName.directoryName, name(text, "plain"));
        };
    }

    private static ASN1Encodable common(ASN1Encodable text) {
        return sequence(BCStyle.CN, text);
    }

    static ASN1Encodable name(String text, String form) {
        ASN1Encodable country = sequence(BCStyle.C, new DERPrintableString("DE"));
        ASN1Encodable plain = common(new DERUTF8String(text));
        ASN1Encodable other = common(new DERUTF8String("other"));
        List<ASN1Encodable> parts = switch (form) {
            case "empty" -> List.of();
            case "joined" -> List.of(multiValuedRdn(country, plain));
            case "unsorted" -> List.of(multiValuedRdn(other, country, plain));
            case "last" -> List.of(multiValuedRdn(other), multiValuedRdn(country, plain));
            default -> List.of(multiValuedRdn(common(string(text, form))));
        };
        return sequence(parts.toArray(ASN1Encodable[]::new));
    }

    private static ASN1Encodable string(String text, String form) {
        return switch (form) {
            case "plain" -> new DERUTF8String(text);
            case "upper" -> new DERUTF8String(Strings.toUpperCase(text));
            case "printable" -> new DERPrintableString(text);
            case "unprintable" -> new DERPrintableString(text + "_", false);
            case "bmp" -> new DERBMPString(text);
            case "t61" -> new DERT61String(text);
            case "universal" -> new DERUniversalString(new byte[] {0, 0, 0, 'a'});
            default -> new DERUTF8String(form);
        };
    }
}
