package kv.transport.tls.chain;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1EncodableVector;
import org.bouncycastle.asn1.ASN1GeneralizedTime;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DLSequence;
import org.bouncycastle.asn1.DLSet;
import org.bouncycastle.asn1.DLTaggedObject;
import org.bouncycastle.asn1.x509.Extension;

/// A certificate before it is signed. Its fields are plain ASN.1, so they can be malformed.
final class CertificateDraft {

    int version = 3;
    long serial = 1;
    SigningKey signer;
    String signature = "SHA256";
    ASN1Encodable subject;
    ASN1Encodable issuerName;
    ASN1Encodable validity = validityInDays(-1, 1);
    CertificateDraft issuer = this;
    boolean sent = true;
    boolean trusted;
    final List<Extension> extensions = new ArrayList<>();
    final String name;

    CertificateDraft(String name, SigningKey signer) {
        this.name = name;
        this.signer = signer;
    }

    static ASN1Encodable sequence(ASN1Encodable... elements) {
        return new DLSequence(elements);
    }

    /// One part of a distinguished name, from its attributes.
    static ASN1Encodable multiValuedRdn(ASN1Encodable... attributes) {
        return new DLSet(attributes);
    }

    /// A validity relative to now, so that a chain means the same on every day.
    static ASN1Encodable validityInDays(int from, int until) {
        return sequence(day(from, ""), day(until, ""));
    }

    static ASN1Encodable day(int offset, String fraction) {
        return new ASN1GeneralizedTime(DateTimeFormatter.ofPattern("yyyyMMddHHmmss")
                .withZone(ZoneOffset.UTC).format(Instant.now().plus(Duration.ofDays(offset)))
                + fraction + "Z");
    }

    void remove(ASN1ObjectIdentifier id) {
        extensions.removeIf(extension -> extension.getExtnId().equals(id));
    }

    void set(ASN1ObjectIdentifier id, boolean critical, ASN1Encodable value) {
        remove(id);
        extensions.add(new Extension(id, critical, Asn1.encode(value)));
    }

    byte[] sign() throws GeneralSecurityException, IOException {
        ASN1Encodable algorithm = issuer.signer.algorithm(signature);
        var fields = new ASN1EncodableVector();
        if (version > 1) {
            fields.add(new DLTaggedObject(0, new ASN1Integer(version - 1)));
        }
        fields.addAll(new ASN1Encodable[] {new ASN1Integer(serial), algorithm,
            issuerName == null ? issuer.subject : issuerName, validity, subject,
            ASN1Primitive.fromByteArray(signer.keys().getPublic().getEncoded())});
        if (!extensions.isEmpty()) {
            fields.add(new DLTaggedObject(3, sequence(extensions.toArray(Extension[]::new))));
        }
        var content = new DLSequence(fields);
        byte[] signed = issuer.signer.sign(signature, Asn1.encode(content));
        return Asn1.encode(sequence(content, algorithm, new DERBitString(signed)));
    }
}
