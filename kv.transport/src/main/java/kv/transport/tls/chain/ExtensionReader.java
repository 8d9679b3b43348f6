package kv.transport.tls.chain;

import java.security.cert.CertificateException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.bouncycastle.asn1.ASN1Boolean;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1OctetString;

/// The extensions of one certificate. Keeps track of the critical ones that nobody has read.
/// Confined to one thread.
final class ExtensionReader {

    private final Map<ASN1ObjectIdentifier, byte[]> values = new LinkedHashMap<>();
    private final Set<ASN1ObjectIdentifier> unreadCritical = new HashSet<>();

    ExtensionReader(List<ASN1Encodable> extensions) {
        for (ASN1Encodable extension : extensions) {
            List<ASN1Encodable> parts = Asn1.elements(extension);
            ASN1ObjectIdentifier id = ASN1ObjectIdentifier.getInstance(parts.getFirst());
            if (parts.get(1) instanceof ASN1Boolean flag && Asn1.strictBoolean(flag)) {
                unreadCritical.add(id);
            }
            byte[] value = ASN1OctetString.getInstance(parts.getLast()).getOctets();
            Asn1.require(values.put(id, value) == null, id + " occurs twice");
        }
    }

    /// Reads an extension; empty if the certificate does not have it.
    <T> Optional<T> read(ASN1ObjectIdentifier id, String name, Function<ASN1Encodable, T> reader)
            throws CertificateException {
        unreadCritical.remove(id);
        return Asn1.readField(name,
                () -> Optional.ofNullable(values.get(id)).map(Asn1::parse).map(reader));
    }

    /// Reads an extension that must not be critical.
    <T> Optional<T> readNonCritical(ASN1ObjectIdentifier id, String name,
            Function<ASN1Encodable, T> reader) throws CertificateException {
        if (isUnreadCritical(id)) {
            throw new CertificateException("malformed: marked as critical (" + name + ")");
        }
        return read(id, name, reader);
    }

    /// Whether an extension is critical and has not been read.
    boolean isUnreadCritical(ASN1ObjectIdentifier id) {
        return unreadCritical.contains(id);
    }

    /// The first critical extension that has not been read.
    Optional<ASN1ObjectIdentifier> firstUnreadCritical() {
        return values.keySet().stream().filter(unreadCritical::contains).findFirst();
    }
}
