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
/// @param authority whether its basic constraints make it a CA
/// @param pathLength how many intermediate authorities may be below it
/// @param signsCertificates false if its key usage rules that out; no other key usage matters
/// @param purposes its extended key usages; empty allows any
record Usage(boolean authority, long pathLength, boolean signsCertificates, Set<String> purposes) {

    private static final String ANY_PURPOSE = "2.5.29.37.0";
    /// The nine defined bits of the key usage, as Bouncy Castle numbers them.
    private static final int KEY_USAGES = 0xff | KeyUsage.decipherOnly;

    static Usage read(ExtensionReader extensions) throws CertificateException {
        Optional<Usage> basic =
                extensions.read(Extension.basicConstraints, "Basic Constraints", Usage::basic);
        int key = extensions.read(Extension.keyUsage, "Key Usage",
                value -> ASN1BitString.getInstance(value).intValue() & KEY_USAGES).orElse(0);
        Set<String> purposes = extensions.read(Extension.extendedKeyUsage, "Extended Key Usage",
                value -> Asn1.elements(value).stream()
                        .map(id -> ASN1ObjectIdentifier.getInstance(id).getId())
                        .collect(Collectors.toSet())).orElse(Set.of());
        return new Usage(basic.filter(Usage::authority).isPresent(),
                basic.map(Usage::pathLength).orElse(Long.MAX_VALUE),
                key == 0 || (key & KeyUsage.keyCertSign) != 0, purposes);
    }

    private static Usage basic(ASN1Encodable extension) {
        List<ASN1Encodable> parts = Asn1.elements(extension);
        long length = parts.stream().filter(ASN1Integer.class::isInstance).findFirst()
                .map(number -> ((ASN1Integer) number).longValueExact()).orElse(Long.MAX_VALUE);
        Asn1.require(length >= 0, "a negative path length");
        boolean authority = !parts.isEmpty() && parts.getFirst() instanceof ASN1Boolean flag
                && Asn1.truth(flag);
        return new Usage(authority, length, true, Set.of());
    }

    boolean allows(Purpose purpose) {
        return purposes.isEmpty() || purposes.contains(ANY_PURPOSE)
                || purposes.contains(purpose.id());
    }
}
