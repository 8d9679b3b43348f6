package kv.plugin.auth.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.text.ParseException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kv.api.spi.authentication.Authenticator;
import kv.api.spi.authentication.Credential;
import kv.api.spi.authentication.Verdict;

/// Checks the tokens of one issuer. Keys and URLs in the header of a token are ignored. Any thread.
///
/// @param issuer the claim `iss` of its tokens
/// @param algorithms the names of the allowed signature algorithms
/// @param executor verifies signatures, and waits for keys
record OidcAuthenticator(String issuer, List<String> algorithms, IssuerKeys keys, ClaimRules rules,
        Executor executor, InstantSource clock) implements Authenticator {

    /// The form of a JWT: header, claims and signature in base64url. The Nimbus library would skip
    /// other characters.
    private static final Pattern JWT_PATTERN = Pattern.compile("[\\w-]++\\.([\\w-]++)\\.[\\w-]*+");

    @Override
    public boolean handles(Credential credential) {
        if (!(credential instanceof Credential.Token(String text))) {
            return false;
        }
        Matcher parts = JWT_PATTERN.matcher(text);
        try {
            Map<String, Object> claims = parts.matches()
                    ? JSONObjectUtils.parse(new Base64URL(parts.group(1)).decodeToString()) : null;
            return claims != null && issuer.equals(claims.get("iss"));
        } catch (ParseException _) {
            return false;
        }
    }

    @Override
    public CompletionStage<Verdict> check(Credential credential) {
        return CompletableFuture.supplyAsync(() -> handles(credential)
                ? judge(((Credential.Token) credential).text())
                : new Verdict.Invalid("it is not a token of " + issuer), executor);
    }

    @Override
    public void close() {
        keys.close();
    }

    private Verdict judge(String text) {
        SignedJWT token;
        JWTClaimsSet claims;
        try {
            token = SignedJWT.parse(text);
            claims = token.getJWTClaimsSet();
        } catch (ParseException | RuntimeException _) {
            // Nimbus' message may quote the token. Some headers cause unchecked exceptions.
            return new Verdict.Invalid("the token is malformed or not signed");
        }
        if (!algorithms.contains(token.getHeader().getAlgorithm().getName())) {
            return new Verdict.Invalid("the token is not signed with one of " + algorithms
                    + "; see the setting algorithms");
        }
        return keys.anyMatch(key -> isSignedBy(token, key)) ? rules.judge(claims, clock.instant())
                : new Verdict.Invalid("no key of the issuer has signed the token");
    }

    private static boolean isSignedBy(SignedJWT token, JWK key) {
        JWSHeader header = token.getHeader();
        if (header.getKeyID() != null && !header.getKeyID().equals(key.getKeyID())
                || key.getAlgorithm() != null
                        && !key.getAlgorithm().getName().equals(header.getAlgorithm().getName())) {
            return false;
        }
        try {
            return switch (key) {
                case RSAKey rsa -> token.verify(new RSASSAVerifier(rsa));
                case ECKey curve -> token.verify(new ECDSAVerifier(curve));
                default -> false;
            };
        } catch (JOSEException _) {
            return false; // the key is for another algorithm
        }
    }
}
