package kv.transport.tls.chain;

import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Null;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.RSAPublicKey;
import org.bouncycastle.asn1.pkcs.RSASSAPSSparams;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

/// The keys and signatures that Go accepts in certificates.
final class CertificateAlgorithms {

    private static final int MIN_RSA_BITS = 1024;
    private static final int MAX_RSA_BITS = 8192;
    private static final byte UNCOMPRESSED_POINT = 4;
    private static final ASN1ObjectIdentifier ED25519 = new ASN1ObjectIdentifier("1.3.101.112");
    private static final Set<ASN1ObjectIdentifier> CURVES = Set.of(
            SECObjectIdentifiers.secp224r1, SECObjectIdentifiers.secp256r1,
            SECObjectIdentifiers.secp384r1, SECObjectIdentifiers.secp521r1);
    private static final Set<ASN1ObjectIdentifier> SIGNATURES = Set.of(
            PKCSObjectIdentifiers.sha256WithRSAEncryption, X9ObjectIdentifiers.ecdsa_with_SHA256,
            PKCSObjectIdentifiers.sha384WithRSAEncryption, X9ObjectIdentifiers.ecdsa_with_SHA384,
            PKCSObjectIdentifiers.sha512WithRSAEncryption, X9ObjectIdentifiers.ecdsa_with_SHA512);
    /// The required salt length of RSA-PSS for each hash algorithm: the length of the hash.
    private static final Map<ASN1ObjectIdentifier, BigInteger> PSS_SALT_BYTES = Map.of(
            NISTObjectIdentifiers.id_sha256, BigInteger.valueOf(32),
            NISTObjectIdentifiers.id_sha384, BigInteger.valueOf(48),
            NISTObjectIdentifiers.id_sha512, BigInteger.valueOf(64));

    private CertificateAlgorithms() {
    }

    /// The reason why signatures by this public key are not accepted; empty if they are.
    ///
    /// @throws IllegalArgumentException if the key makes the whole certificate malformed
    static Optional<String> keyFault(ASN1Encodable encoded) {
        SubjectPublicKeyInfo key = SubjectPublicKeyInfo.getInstance(encoded);
        ASN1ObjectIdentifier type = key.getAlgorithm().getAlgorithm();
        ASN1Encodable parameters = key.getAlgorithm().getParameters();
        byte[] bits = key.getPublicKeyData().getBytes();
        if (type.equals(PKCSObjectIdentifiers.rsaEncryption)) {
            Asn1.require(parameters instanceof ASN1Null, "an RSA key without NULL parameters");
            return rsaFault(RSAPublicKey.getInstance(Asn1.parse(bits)));
        } else if (type.equals(X9ObjectIdentifiers.id_ecPublicKey)) {
            Asn1.require(parameters != null && CURVES.contains(parameters),
                    "the key does not name one of the curves P-256, P-384 and P-521");
            Asn1.require(bits[0] == UNCOMPRESSED_POINT, "the key is a compressed point");
        } else if (type.equals(ED25519)) {
            Asn1.require(parameters == null, "an Ed25519 key with parameters");
        } else {
            return Optional.of("has a key that is not RSA, ECDSA or Ed25519, but " + type);
        }
        return Optional.empty();
    }

    private static Optional<String> rsaFault(RSAPublicKey key) {
        int bits = key.getModulus().bitLength();
        if (bits < MIN_RSA_BITS || bits > MAX_RSA_BITS) {
            return Optional.of("has an RSA key of " + bits + " bits, not of " + MIN_RSA_BITS
                    + " to " + MAX_RSA_BITS);
        }
        return key.getPublicExponent().bitLength() < Integer.SIZE ? Optional.empty()
                : Optional.of("has an RSA key whose exponent is too large");
    }

    /// Whether signatures of this algorithm are accepted.
    static boolean acceptsSignature(ASN1Encodable encoded) {
        AlgorithmIdentifier signature = AlgorithmIdentifier.getInstance(encoded);
        ASN1ObjectIdentifier type = signature.getAlgorithm();
        if (signature.getParameters() == null) {
            return SIGNATURES.contains(type) || type.equals(ED25519);
        }
        return SIGNATURES.contains(type) || type.equals(PKCSObjectIdentifiers.id_RSASSA_PSS)
                && acceptsPss(RSASSAPSSparams.getInstance(signature.getParameters()));
    }

    private static boolean acceptsPss(RSASSAPSSparams pss) {
        ASN1ObjectIdentifier hash = pss.getHashAlgorithm().getAlgorithm();
        AlgorithmIdentifier mask = pss.getMaskGenAlgorithm();
        return pss.getSaltLength().equals(PSS_SALT_BYTES.get(hash))
                && pss.getTrailerField().equals(BigInteger.ONE)
                && mask.getAlgorithm().equals(PKCSObjectIdentifiers.id_mgf1)
                && AlgorithmIdentifier.getInstance(mask.getParameters()).getAlgorithm()
                        .equals(hash);
    }
}
