package kv.member.service.auth.token;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.jca.JCAContext;
import com.nimbusds.jose.util.Base64URL;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.util.Set;

/// Lets the JDK sign where Nimbus does not: with Ed25519, for which it needs another library, and
/// with a curve other than the method's own, which released versions of kvd accept. Any thread.
///
/// @param method the name in the header of a token
/// @param algorithm the JDK's name
/// @param key the private key to sign, or the public key to verify
record JdkSignature(JWSAlgorithm method, String algorithm, Key key)
        implements JWSSigner, JWSVerifier {

    @Override
    public Base64URL sign(JWSHeader header, byte[] content) throws JOSEException {
        try {
            Signature signature = Signature.getInstance(algorithm);
            signature.initSign((PrivateKey) key);
            signature.update(content);
            return Base64URL.encode(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new JOSEException(e.getMessage(), e);
        }
    }

    @Override
    public boolean verify(JWSHeader header, byte[] content, Base64URL signed) throws JOSEException {
        try {
            Signature signature = Signature.getInstance(algorithm);
            signature.initVerify((PublicKey) key);
            signature.update(content);
            return signature.verify(signed.decode());
        } catch (GeneralSecurityException e) {
            throw new JOSEException(e.getMessage(), e);
        }
    }

    @Override
    public Set<JWSAlgorithm> supportedJWSAlgorithms() {
        return Set.of(method);
    }

    @Override
    public JCAContext getJCAContext() {
        return new JCAContext();
    }
}
