package kv.transport.tls.chain;

import java.security.cert.CertificateException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.ASN1BitString;
import org.bouncycastle.asn1.ASN1Boolean;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyUsage;

/// What a certificate may be used for.
///
/// @param isCa whether its basic constraints make it a CA
/// @param maxPathLength how many intermediate authorities may be below it
/// @param signsCertificates false if its key usage rules that out; no other key usage matters
/// @param purposes its extended key usages; empty allows any
record CertificateUsage(boolean isCa, long maxPathLength, boolean signsCertificates,
        Set<String> purposes) {

    private static final String ANY_PURPOSE = "2.5.29.37.0";
    /// The nine defined bits of the key usage, as Bouncy Castle numbers them.
    private static final int KEY_USAGE_MASK = 0xff | KeyUsage.decipherOnly;

    static CertificateUsage read(ExtensionReader extensions) throws CertificateException {
        Optional<CertificateUsage> basic = extensions.read(Extension.basicConstraints,
                "Basic Constraints", CertificateUsage::readBasicConstraints);
        int key = extensions.read(Extension.keyUsage, "Key Usage",
                value -> ASN1BitString.getInstance(value).intValue() & KEY_USAGE_MASK).orElse(0);
        Set<String> purposes = extensions.read(Extension.extendedKeyUsage, "Extended Key Usage",
                value -> Asn1.elements(value).stream()
                        .map(id -> ASN1ObjectIdentifier.getInstance(id).getId())
                        .collect(Collectors.toSet())).orElse(Set.of());
        return new CertificateUsage(basic.filter(CertificateUsage::isCa).isPresent(),
                basic.map(CertificateUsage::maxPathLength).orElse(Long.MAX_VALUE),
                key == 0 || (key & KeyUsage.keyCertSign) != 0, purposes);
    }

    private static CertificateUsage readBasicConstraints(ASN1Encodable extension) {
        List<ASN1Encodable> parts = Asn1.elements(extension);
        long length = parts.stream().filter(ASN1Integer.class::isInstance).findFirst()
                .map(number -> ((ASN1Integer) number).longValueExact()).orElse(Long.MAX_VALUE);
        Asn1.require(length >= 0, "a negative path length");
        boolean authority = !parts.isEmpty() && parts.getFirst() instanceof ASN1Boolean flag
                && Asn1.strictBoolean(flag);
        return new CertificateUsage(authority, length, true, Set.of());
    }

    boolean allows(CertificatePurpose purpose) {
        return purposes.isEmpty() || purposes.contains(ANY_PURPOSE)
                || purposes.contains(purpose.id());
    }
}
