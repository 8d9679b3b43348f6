package kv.transport.tls.chain;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.cert.CertificateException;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.bouncycastle.asn1.ASN1Boolean;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1InputStream;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.ASN1TaggedObject;
import org.bouncycastle.asn1.BERTags;

/// Access to Bouncy Castle's ASN.1 values, as strict as Go's parser. Like the library, the methods
/// throw unchecked exceptions for a malformed value; [#readField] turns those into a reason.
final class Asn1 {

    private Asn1() {
    }

    /// Reads one field of a certificate.
    ///
    /// @param name the field as OpenSSL prints it
    /// @throws CertificateException if the field is malformed
    static <T> T readField(String name, Supplier<T> reader) throws CertificateException {
        try {
            return reader.get();
        } catch (RuntimeException e) {
            throw new CertificateException("malformed: " + e.getMessage() + " (" + name + ")", e);
        }
    }

    static void require(boolean condition, String fault) {
        if (!condition) {
            throw new IllegalArgumentException(fault);
        }
    }

    /// Parses the first value. Its lengths must be definite and minimal.
    static ASN1Primitive parse(byte[] der) {
        try (var in = new ASN1InputStream(der)) {
            ASN1Primitive value = in.readObject();
            require(value != null, "empty");
            byte[] minimal = encode(value);
            require(Arrays.equals(minimal, Arrays.copyOf(der, minimal.length)), "not DER");
            return value;
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /// The encoding of a value. Unlike DER, it keeps the order within sets.
    static byte[] encode(ASN1Encodable value) {
        try {
            return value.toASN1Primitive().getEncoded(ASN1Encoding.DL);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<ASN1Encodable> elements(ASN1Encodable sequence) {
        return List.of(ASN1Sequence.getInstance(sequence).toArray());
    }

    /// The elements of a sequence with an implicit tag.
    static List<ASN1Encodable> taggedElements(ASN1Encodable tagged) {
        return elements(ASN1Sequence.getInstance((ASN1TaggedObject) tagged, false));
    }

    /// The content of a primitive value with an implicit tag.
    static byte[] taggedBytes(ASN1Encodable tagged) {
        return ASN1OctetString.getInstance((ASN1TaggedObject) tagged, false).getOctets();
    }

    /// Whether a value is primitive and has this context-specific tag.
    static boolean hasPrimitiveTag(ASN1Encodable value, int number) {
        return (encode(value)[0] & 0xff) == (BERTags.CONTEXT_SPECIFIC | number);
    }

    /// Whether a value is constructed and has this context-specific tag.
    static boolean hasConstructedTag(ASN1Encodable value, int number) {
        return hasPrimitiveTag(value, BERTags.CONSTRUCTED | number);
    }

    static boolean strictBoolean(ASN1Boolean value) {
        require(!value.isTrue() || Arrays.equals(encode(value), encode(ASN1Boolean.TRUE)),
                "not DER");
        return value.isTrue();
    }
}
