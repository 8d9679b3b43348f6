package kv.member.service.auth.token;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.MACVerifier;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.crypto.opts.AllowWeakRSAKey;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.util.Base64URL;
import java.security.Key;
import java.security.PrivateKey;
import java.security.interfaces.ECKey;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.text.ParseException;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/// Signature algorithms of JSON Web Tokens (RFC 7518, RFC 8037). The constants have the names used
/// in token headers and in `sign-method=`. Keys may be shorter than the RFC demands, as in etcd.
/// Any thread.
enum SigningMethod {
    RS256(Family.RSA), RS384(Family.RSA), RS512(Family.RSA),
    PS256(Family.RSA), PS384(Family.RSA), PS512(Family.RSA),
    ES256(Family.EC), ES384(Family.EC), ES512(Family.EC),
    EdDSA(Family.ED25519),
    HS256(Family.HMAC), HS384(Family.HMAC), HS512(Family.HMAC);

    /// The smallest block of the hash functions, and the longest secret that Nimbus demands.
    private static final int BLOCK_BYTES = 64;

    private final Family family;

    /// The type of key that an algorithm needs.
    enum Family { RSA, EC, ED25519, HMAC }

    SigningMethod(Family family) {
        this.family = family;
    }

    /// Finds an algorithm by name.
    static Optional<SigningMethod> named(String name) {
        return Arrays.stream(values()).filter(method -> method.name().equals(name)).findFirst();
    }

    Family family() {
        return family;
    }

    /// The header of a token, with its fields in etcd's order.
    JWSHeader header() {
        try {
            return JWSHeader.parse(Base64URL.encode("{\"alg\":\"" + this + "\",\"typ\":\"JWT\"}"));
        } catch (ParseException e) {
            throw new IllegalStateException("the header of " + this + " is malformed", e);
        }
    }

    /// @param key the private key, or the shared secret for HMAC
    /// @throws JOSEException if the key cannot be used with this algorithm
    JWSSigner signer(Key key) throws JOSEException {
        return switch (family) {
            case RSA -> new RSASSASigner((PrivateKey) key, Set.of(AllowWeakRSAKey.getInstance()));
            case EC -> hasOwnCurve(key) ? new ECDSASigner((ECPrivateKey) key) : ofJdk(key);
            case ED25519 -> ofJdk(key);
            case HMAC -> new MACSigner(padded(key));
        };
    }

    /// @param key the public key, or the shared secret for HMAC
    /// @throws JOSEException if the key cannot be used with this algorithm
    JWSVerifier verifier(Key key) throws JOSEException {
        return switch (family) {
            case RSA -> new RSASSAVerifier((RSAPublicKey) key);
            case EC -> hasOwnCurve(key) ? new ECDSAVerifier((ECPublicKey) key) : ofJdk(key);
            case ED25519 -> ofJdk(key);
            case HMAC -> new MACVerifier(padded(key));
        };
    }

    private boolean hasOwnCurve(Key key) {
        return Curve.forJWSAlgorithm(JWSAlgorithm.parse(name())).iterator().next()
                .equals(Curve.forECParameterSpec(((ECKey) key).getParams()));
    }

    private JdkSignature ofJdk(Key key) {
        return new JdkSignature(JWSAlgorithm.parse(name()), this == EdDSA ? "Ed25519"
                : "SHA" + name().substring(2) + "withECDSAinP1363Format", key);
    }

    /// Nimbus refuses short secrets. HMAC itself fills them with zeros, so these change nothing.
    private static byte[] padded(Key secret) {
        byte[] bytes = secret.getEncoded();
        return Arrays.copyOf(bytes, Math.max(bytes.length, BLOCK_BYTES));
    }
}
