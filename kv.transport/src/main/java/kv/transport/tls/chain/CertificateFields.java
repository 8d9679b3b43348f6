package kv.transport.tls.chain;

import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1TaggedObject;
import org.bouncycastle.asn1.x509.Extension;

/// The fields of a certificate as Go reads them. Java's parser has accepted the certificate before,
/// but it skips a malformed extension that is not critical, and normalizes names. Immutable.
///
/// @param issuer the name of the certificate's issuer
/// @param subject the name of the certificate's subject
/// @param keyFault why signatures by the certificate's key are not accepted; empty if they are
/// @param signatureAlgorithmAccepted whether the algorithm that signed the certificate is accepted
/// @param unsupportedExtension a critical extension that is not understood, which makes it unusable
/// @param usage what it may be used for
/// @param names its alternative names
/// @param constraints its name constraints
/// @param policies its policies
/// @param keyIds its key identifiers
record CertificateFields(DistinguishedName issuer, DistinguishedName subject,
        Optional<String> keyFault, boolean signatureAlgorithmAccepted,
        Optional<String> unsupportedExtension, CertificateUsage usage, AlternativeNames names,
        Optional<NameConstraints> constraints, CertificatePolicies policies, KeyIds keyIds) {

    /// Caches the parsed fields of each certificate. Java caches recent certificates and their
    /// signature checks, so a client that reconnects is not parsed again either.
    private static final Map<X509Certificate, CertificateFields> CACHE =
            Collections.synchronizedMap(new WeakHashMap<>());
    /// Tag, length and text of a UTCTime, or of a GeneralizedTime without a fraction of a second.
    private static final Pattern TIME =
            Pattern.compile("(?s)(\\x17.\\d{10}(\\d\\d)?|\\x18.\\d{14})(Z|[+-]\\d{4})");
    private static final int EXTENSIONS_TAG = 3;

    /// Reads a certificate. Any thread.
    ///
    /// @throws CertificateException if Go's parser refuses it; the message names the field
    static CertificateFields of(X509Certificate certificate) throws CertificateException {
        CertificateFields fields = CACHE.get(certificate);
        if (fields == null) {
            byte[] encoded = certificate.getEncoded();
            fields = read(Asn1.readField("Certificate", () -> Asn1.elements(Asn1.parse(encoded))));
            CACHE.put(certificate, fields);
        }
        return fields;
    }

    private static CertificateFields read(List<ASN1Encodable> certificate)
            throws CertificateException {
        List<ASN1Encodable> all = Asn1.elements(certificate.getFirst());
        // Version 1 has no version field.
        var parts = all.subList(all.getFirst() instanceof ASN1Integer ? 0 : 1, all.size());
        Asn1.readField("Serial Number", () -> checkSerial(parts.getFirst()));
        Asn1.readField("Validity", () -> checkTimeFormats(parts.get(3)));
        ExtensionReader extensions = Asn1.readField("X509v3 extensions", () -> extensions(parts));
        Asn1.readField("Signature Algorithm",
                () -> checkSameAlgorithm(parts.get(1), certificate.get(1)));
        boolean criticalNames = extensions.isUnreadCritical(Extension.subjectAlternativeName);
        boolean criticalConstraints = extensions.isUnreadCritical(Extension.nameConstraints);
        AlternativeNames names = extensions.read(Extension.subjectAlternativeName,
                "Subject Alternative Name", AlternativeNames::read).orElse(AlternativeNames.NONE);
        Optional<NameConstraints> constraints = extensions.read(
                Extension.nameConstraints, "Name Constraints", NameConstraints::read);
        CertificateUsage usage = CertificateUsage.read(extensions);
        CertificatePolicies policies = CertificatePolicies.read(extensions);
        KeyIds keyIds = KeyIds.read(extensions);
        checkLocations(extensions);
        Optional<String> unsupported = extensions.firstUnreadCritical()
                .map(ASN1ObjectIdentifier::getId)
                .or(() -> Optional.of("Subject Alternative Name")
                        .filter(unused -> criticalNames && names.size() == 0))
                .or(() -> constraints.filter(own -> criticalConstraints && !own.allKindsSupported())
                        .map(nameConstraints -> "Name Constraints"));
        return new CertificateFields(
                Asn1.readField("Issuer", () -> DistinguishedName.read(parts.get(2))),
                Asn1.readField("Subject", () -> DistinguishedName.read(parts.get(4))),
                Asn1.readField("Subject Public Key Info",
                        () -> CertificateAlgorithms.keyFault(parts.get(5))),
                Asn1.readField("Signature Algorithm",
                        () -> CertificateAlgorithms.acceptsSignature(parts.get(1))),
                unsupported, usage, names, constraints, policies, keyIds);
    }

    private static ASN1Encodable checkSerial(ASN1Encodable serial) {
        Asn1.require(ASN1Integer.getInstance(serial).getValue().signum() >= 0, "negative");
        return serial;
    }

    private static ASN1Encodable checkTimeFormats(ASN1Encodable validity) {
        Asn1.require(Asn1.elements(validity).stream()
                .map(time -> new String(Asn1.encode(time), StandardCharsets.ISO_8859_1))
                .allMatch(TIME.asMatchPredicate()), "unsupported format of a time");
        return validity;
    }

    private static ASN1Encodable checkSameAlgorithm(ASN1Encodable inner, ASN1Encodable outer) {
        Asn1.require(Arrays.equals(Asn1.encode(inner), Asn1.encode(outer)),
                "the signed one differs from the stated one");
        return inner;
    }

    private static ExtensionReader extensions(List<ASN1Encodable> parts) {
        return new ExtensionReader(parts.stream()
                .filter(part -> Asn1.hasConstructedTag(part, EXTENSIONS_TAG)).findFirst()
                .map(part -> Asn1.elements(((ASN1TaggedObject) part).getExplicitBaseObject()))
                .orElse(List.of()));
    }

    /// Checks that the extensions Authority Information Access and CRL Distribution Points are
    /// well-formed. Nothing is fetched from their locations.
    private static void checkLocations(ExtensionReader extensions) throws CertificateException {
        extensions.readNonCritical(Extension.authorityInfoAccess, "Authority Information Access",
                value -> Asn1.elements(value).stream().map(Asn1::elements)
                        .map(access -> ASN1ObjectIdentifier.getInstance(access.getFirst()))
                        .toList());
        extensions.read(Extension.cRLDistributionPoints, "CRL Distribution Points",
                value -> Asn1.elements(value).stream()
                        .flatMap(point -> Asn1.elements(point).stream().limit(1))
                        .filter(name -> Asn1.hasConstructedTag(name, 0))
                        .map(CertificateFields::checkFullName).toList());
    }

    private static ASN1Encodable checkFullName(ASN1Encodable point) {
        Asn1.require(Asn1.hasConstructedTag(Asn1.taggedElements(point).getFirst(), 0),
                "a relative name");
        return point;
    }

    boolean isSelfIssued() {
        return issuer.equals(subject);
    }
}
