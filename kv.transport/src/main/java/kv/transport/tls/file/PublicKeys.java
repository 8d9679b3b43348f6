package kv.transport.tls.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.EdECPrivateKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.KeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.security.spec.X509EncodedKeySpec;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.ECNamedCurveTable;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;

/// Reads public keys, and derives public keys from private ones. Stateless.
public final class PublicKeys {

    private PublicKeys() {
    }

    /// Returns the first public key of a PEM file (`PUBLIC KEY` or `RSA PUBLIC KEY`) or of the
    /// first certificate, whichever comes first.
    ///
    /// @param content the bytes of the file
    /// @param type the required key type by its JDK name, such as `RSA`
    /// @throws GeneralSecurityException if the file contains no public key, or the key is damaged
    ///     or has another type
    public static PublicKey parse(byte[] content, String type) throws GeneralSecurityException {
        for (Pem part : Pem.parseKey(content)) {
            byte[] key = switch (part.label()) {
                case "PUBLIC KEY" -> part.bytes();
                case "RSA PUBLIC KEY" -> encoded(PrivateKeys.RSA, part.bytes());
                case "CERTIFICATE" ->
                        CertificateParser.parse(part.bytes()).getPublicKey().getEncoded();
                default -> null;
            };
            if (key != null) {
                return key(part.label(), key, type);
            }
        }
        throw new InvalidKeySpecException("holds no public key or certificate");
    }

    private static PublicKey key(String label, byte[] encoded, String type)
            throws GeneralSecurityException {
        try {
            return KeyFactory.getInstance(type).generatePublic(new X509EncodedKeySpec(encoded));
        } catch (InvalidKeySpecException e) {
            throw new InvalidKeySpecException(
                    "the " + label + " is damaged, or its type is not " + type, e);
        }
    }

    /// Encodes a public key as X.509 does (SubjectPublicKeyInfo).
    private static byte[] encoded(AlgorithmIdentifier algorithm, byte[] key) {
        try {
            return new SubjectPublicKeyInfo(algorithm, key).getEncoded();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Derives the public key from a private key: RSA, EC or Ed25519.
    ///
    /// @throws GeneralSecurityException for a key of another type
    public static PublicKey of(PrivateKey key) throws GeneralSecurityException {
        AlgorithmIdentifier algorithm =
                PrivateKeyInfo.getInstance(key.getEncoded()).getPrivateKeyAlgorithm();
        KeySpec derived = switch (key) {
            case RSAPrivateCrtKey rsa ->
                    new RSAPublicKeySpec(rsa.getModulus(), rsa.getPublicExponent());
            case ECPrivateKey ec -> new X509EncodedKeySpec(encoded(algorithm, ECNamedCurveTable
                    .getByOID(ASN1ObjectIdentifier.getInstance(algorithm.getParameters()))
                    .getG().multiply(ec.getS()).getEncoded(false)));
            case EdECPrivateKey edwards when edwards.getParams().getName().equals("Ed25519") ->
                    new X509EncodedKeySpec(encoded(algorithm,
                            new Ed25519PrivateKeyParameters(edwards.getBytes().orElseThrow())
                                    .generatePublicKey().getEncoded()));
            default -> throw new InvalidKeySpecException("the key is not RSA, EC or Ed25519");
        };
        return KeyFactory.getInstance(key.getAlgorithm()).generatePublic(derived);
    }
}
