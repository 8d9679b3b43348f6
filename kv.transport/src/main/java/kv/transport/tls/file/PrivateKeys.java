package kv.transport.tls.file;

import java.io.IOException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

/// Reads private keys: RSA, EC and Ed25519, in PKCS#8, PKCS#1 or SEC1. As in Go, the content
/// decides on the format, not the label. Java's key factories read only PKCS#8, so the other
/// formats are wrapped in it. Stateless.
public final class PrivateKeys {

    /// The algorithm of RSA keys.
    static final AlgorithmIdentifier RSA =
            new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE);

    private static final List<String> TLS_TYPES = List.of("RSA", "EC", "EdDSA", "RSASSA-PSS");

    private PrivateKeys() {
    }

    /// Reads the first private key of a file.
    ///
    /// @throws BadTlsFile if the file contains no private key, or one that cannot be used for TLS
    static PrivateKey read(TlsFile file) throws BadTlsFile {
        try {
            return first(Pem.parseKey(Pem.content(file)), TLS_TYPES);
        } catch (InvalidKeySpecException e) {
            throw new BadTlsFile(file, e.getMessage());
        }
    }

    /// Returns the first private key of a PEM file.
    ///
    /// @param content the bytes of the file
    /// @param type the required key type by its JDK name, such as `RSA`
    /// @throws InvalidKeySpecException if the file contains no private key, or the key is damaged
    ///     or has another type
    public static PrivateKey parse(byte[] content, String type) throws InvalidKeySpecException {
        return first(Pem.parseKey(content), List.of(type));
    }

    private static PrivateKey first(List<Pem> parts, List<String> types)
            throws InvalidKeySpecException {
        for (Pem part : parts) {
            if (part.label().matches("ENCRYPTED .*PRIVATE KEY")) {
                throw new InvalidKeySpecException(
                        "the key is encrypted; store it without a passphrase");
            }
            if (part.label().endsWith("PRIVATE KEY")) {
                return key(part, types);
            }
        }
        throw new InvalidKeySpecException(Pem.lacks(parts, "private key"));
    }

    private static PrivateKey key(Pem part, List<String> types) throws InvalidKeySpecException {
        var encoded = new PKCS8EncodedKeySpec(pkcs8(part.bytes()));
        for (String type : types) {
            try {
                return KeyFactory.getInstance(type).generatePrivate(encoded);
            } catch (InvalidKeySpecException e) {
                // The key has another type; try the next one.
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("this Java runtime lacks a key algorithm", e);
            }
        }
        throw new InvalidKeySpecException("the " + part.label()
                + " is damaged, or its type is none of " + types);
    }

    /// Wraps a key of PKCS#1 or SEC1, and returns anything else unchanged. The field after the
    /// version tells the format: a modulus, a private number, or an algorithm.
    private static byte[] pkcs8(byte[] encoded) {
        try {
            ASN1Sequence key = ASN1Sequence.getInstance(encoded);
            return switch (key.getObjectAt(1)) {
                case ASN1Integer integer -> new PrivateKeyInfo(RSA, key).getEncoded();
                case ASN1OctetString string -> new PrivateKeyInfo(new AlgorithmIdentifier(
                        X9ObjectIdentifiers.id_ecPublicKey,
                        ECPrivateKey.getInstance(key).getParametersObject()), key).getEncoded();
                default -> encoded;
            };
        } catch (IOException | RuntimeException e) {
            return encoded; // damaged, so the key factories refuse it
        }
    }
}
