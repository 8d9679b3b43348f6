package kv.transport.tls.chain;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Provider;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.jce.provider.BouncyCastleProvider;

/// A key pair that signs certificates. A scheme is a hash such as `SHA256`, `PSS` with the length
/// of the salt, or `broken`.
///
/// @param type Java's name of the key's algorithm
/// @param keys the keys
/// @param needsBouncyCastle whether only Bouncy Castle has the curve
record SigningKey(String type, KeyPair keys, boolean needsBouncyCastle) {

    private static final Provider BOUNCY_CASTLE = new BouncyCastleProvider();
    /// Caches the generated keys for all chains, because generating keys is slow.
    private static final Map<String, SigningKey> CACHE = new ConcurrentHashMap<>();
    private static final Map<String, String> ALGORITHM_OIDS = Map.of(
            "MD5withRSA", "1.2.840.113549.1.1.4", "SHA1withRSA", "1.2.840.113549.1.1.5",
            "SHA256withRSA", "1.2.840.113549.1.1.11", "SHA512withRSA", "1.2.840.113549.1.1.13",
            "SHA1withECDSA", "1.2.840.10045.4.1", "SHA256withECDSA", "1.2.840.10045.4.3.2",
            "SHA512withECDSA", "1.2.840.10045.4.3.4", "RSASSA-PSS", "1.2.840.113549.1.1.10",
            "Ed25519", "1.3.101.112", "Ed448", "1.3.101.113");

    /// @param spec the algorithm, then a curve or a size, then anything that makes it another key
    static SigningKey of(String spec) {
        return CACHE.computeIfAbsent(spec, absent -> generate(spec.split(" ")));
    }

    private static SigningKey generate(String... spec) {
        try {
            boolean foreign = spec.length > 1 && spec[1].matches("secp224r1|secp256k1");
            KeyPairGenerator generator = foreign
                    ? KeyPairGenerator.getInstance(spec[0], BOUNCY_CASTLE)
                    : KeyPairGenerator.getInstance(spec[0]);
            if (spec[0].equals("EC")) {
                generator.initialize(new ECGenParameterSpec(spec[1]));
            } else if (spec.length > 1) {
                generator.initialize(Integer.parseInt(spec[1]));
            }
            return new SigningKey(spec[0], generator.generateKeyPair(), foreign);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private Signature signature(String scheme) throws GeneralSecurityException {
        if (scheme.startsWith("PSS") || type.equals("RSASSA-PSS")) {
            Signature pss = Signature.getInstance("RSASSA-PSS");
            pss.setParameter(new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256,
                    scheme.equals("PSS20") ? 20 : 32, 1));
            return pss;
        }
        String name = type.startsWith("Ed") ? type
                : scheme.replace("broken", "SHA256") + "with" + type.replace("EC", "ECDSA");
        return needsBouncyCastle
                ? Signature.getInstance(name, BOUNCY_CASTLE) : Signature.getInstance(name);
    }

    ASN1Encodable algorithm(String scheme) throws GeneralSecurityException, IOException {
        Signature signature = signature(scheme);
        String name = signature.getAlgorithm();
        ASN1Encodable parameters = name.endsWith("RSA") ? DERNull.INSTANCE : null;
        return new AlgorithmIdentifier(new ASN1ObjectIdentifier(ALGORITHM_OIDS.get(name)),
                name.endsWith("PSS")
                        ? ASN1Primitive.fromByteArray(signature.getParameters().getEncoded())
                        : parameters);
    }

    byte[] sign(String scheme, byte[] content) throws GeneralSecurityException {
        Signature signature = signature(scheme);
        signature.initSign(keys.getPrivate());
        signature.update(content, 0, scheme.equals("broken") ? 1 : content.length);
        return signature.sign();
    }
}
