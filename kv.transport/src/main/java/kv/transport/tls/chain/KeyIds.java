package kv.transport.tls.chain;

import java.nio.ByteBuffer;
import java.security.cert.CertificateException;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.Extension;

/// The key identifiers of a certificate. They only decide which issuer is tried first, so a CA
/// certificate can be reissued with other identifiers.
///
/// @param subjectKeyId the subject key identifier
/// @param authorityKeyId the authority key identifier
record KeyIds(Optional<ByteBuffer> subjectKeyId, Optional<ByteBuffer> authorityKeyId) {

    static KeyIds read(ExtensionReader extensions) throws CertificateException {
        return new KeyIds(
                extensions.readNonCritical(Extension.subjectKeyIdentifier, "Subject Key Identifier",
                        value -> ByteBuffer.wrap(ASN1OctetString.getInstance(value).getOctets())),
                extensions.readNonCritical(Extension.authorityKeyIdentifier,
                                "Authority Key Identifier", Asn1::elements)
                        .flatMap(parts -> parts.stream().findFirst())
                        .filter(first -> Asn1.hasPrimitiveTag(first, 0))
                        .map(first -> ByteBuffer.wrap(Asn1.taggedBytes(first))));
    }
}
