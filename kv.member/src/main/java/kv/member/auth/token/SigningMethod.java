package kv.member.auth.token;

import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.Mac;

/// Signature algorithms of JSON Web Tokens (RFC 7518, RFC 8037). The constants have the names used
/// in token headers and in `sign-method=`. Any thread.
enum SigningMethod {
    RS256(Family.RSA, "SHA256withRSA", null),
    RS384(Family.RSA, "SHA384withRSA", null),
    RS512(Family.RSA, "SHA512withRSA", null),
    PS256(Family.RSA, "RSASSA-PSS", pss("SHA-256", MGF1ParameterSpec.SHA256, 32)),
    PS384(Family.RSA, "RSASSA-PSS", pss("SHA-384", MGF1ParameterSpec.SHA384, 48)),
    PS512(Family.RSA, "RSASSA-PSS", pss("SHA-512", MGF1ParameterSpec.SHA512, 64)),
    ES256(Family.EC, "SHA256withECDSAinP1363Format", null),
    ES384(Family.EC, "SHA384withECDSAinP1363Format", null),
    ES512(Family.EC, "SHA512withECDSAinP1363Format", null),
    EdDSA(Family.ED25519, "Ed25519", null),
    HS256(Family.HMAC, "HmacSHA256", null),
    HS384(Family.HMAC, "HmacSHA384", null),
    HS512(Family.HMAC, "HmacSHA512", null);

    /// The type of key that an algorithm needs.
    enum Family { RSA, EC, ED25519, HMAC }

    private final Family family;
    private final String algorithm;
    private final AlgorithmParameterSpec parameters;

    SigningMethod(Family family, String algorithm, AlgorithmParameterSpec parameters) {
        this.family = family;
        this.algorithm = algorithm;
        this.parameters = parameters;
    }

    private static PSSParameterSpec pss(String digest, MGF1ParameterSpec mask, int saltBytes) {
        return new PSSParameterSpec(digest, "MGF1", mask, saltBytes, 1);
    }

    /// Finds an algorithm by name.
    static Optional<SigningMethod> named(String name) {
        return Arrays.stream(values()).filter(method -> method.name().equals(name)).findFirst();
    }

    Family family() {
        return family;
    }

    /// The JDK's name of the signature algorithm.
    String algorithm() {
        return algorithm;
    }

    /// Signs `content`.
    ///
    /// @param key the private key, or the shared secret for HMAC
    /// @throws GeneralSecurityException if the key cannot be used with this algorithm
    byte[] sign(byte[] content, Key key) throws GeneralSecurityException {
        if (family == Family.HMAC) {
            Mac mac = Mac.getInstance(algorithm);
            mac.init(key);
            return mac.doFinal(content);
        }
        Signature signature = signature();
        signature.initSign((PrivateKey) key);
        signature.update(content);
        return signature.sign();
    }

    /// Returns whether `signed` is the signature of `content`.
    ///
    /// @param key the public key, or the shared secret for HMAC
    /// @throws GeneralSecurityException if the signature is malformed, or the key cannot be used
    ///     with this algorithm
    boolean verify(byte[] content, byte[] signed, Key key) throws GeneralSecurityException {
        if (family == Family.HMAC) {
            return MessageDigest.isEqual(sign(content, key), signed);
        }
        Signature signature = signature();
        signature.initVerify((PublicKey) key);
        signature.update(content);
        return signature.verify(signed);
    }

    private Signature signature() throws GeneralSecurityException {
        Signature signature = Signature.getInstance(algorithm);
        if (parameters != null) {
            signature.setParameter(parameters);
        }
        return signature;
    }
}
