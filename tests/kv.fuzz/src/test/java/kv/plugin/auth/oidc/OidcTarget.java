package kv.plugin.auth.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jose.util.JSONObjectUtils;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.math.BigInteger;
import java.net.URI;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kv.api.spi.authentication.Credential;
import kv.api.spi.authentication.Verdict;
import kv.fuzz.rig.Bytes;
import kv.fuzz.rig.Target;

/// A token, or a document from an issuer. Each token must get a verdict, and a valid one must be
/// signed by the issuer and not expired. A discovery document may only lead to an https URL.
public final class OidcTarget implements Target {

    private static final String ISSUER = "https://issuer.invalid";
    private static final Instant NOW = Instant.ofEpochSecond(1_700_000_000);
    private static final byte[] HEADER = Bytes.of("{\"alg\":\"ES256\",\"kid\":\"a\"}");
    private static final byte[] CLAIMS = Bytes.of("""
            {"iss":"%s","aud":["kvd"],"email":"a@b","email_verified":true,"team":"c",\
            "nbf":1700000001,"exp":1700000600}""".formatted(ISSUER));

    private final IssuerClient client = new IssuerClient(
            ISSUER, URI.create(ISSUER), Optional.empty(), Optional.empty(), Optional.empty());
    private final ECKey key;
    private final String token;

    /// A header and claims get a valid signature, which the fuzzer could not find.
    private enum Mode { TOKEN, HEADER, CLAIMS, DISCOVERY, KEYS }

    /// The key is the same in each run, so that a finding can be repeated.
    public OidcTarget() throws JOSEException, NoSuchAlgorithmException {
        SecureRandom seeded = SecureRandom.getInstance("SHA1PRNG");
        seeded.setSeed(1);
        key = new ECKeyGenerator(Curve.P_256).keyID("a").secureRandom(seeded).generate();
        token = sign(HEADER, CLAIMS);
    }

    @Override
    public boolean accepts(byte[] input) throws JOSEException, ReflectiveOperationException {
        byte[] bytes = Bytes.afterMode(input);
        List<JWK> keys = List.of(key.toPublicJWK());
        return switch (Mode.values()[Bytes.mode(input) % Mode.values().length]) {
            case TOKEN -> acceptsUnsigned(Bytes.text(bytes), keys);
            case HEADER -> isValid(sign(bytes, CLAIMS), keys);
            case CLAIMS -> isValid(sign(HEADER, bytes), keys);
            case DISCOVERY -> acceptsDiscovery(document(bytes));
            case KEYS -> acceptsKeys(document(bytes));
        };
    }

    private boolean acceptsUnsigned(String text, List<JWK> keys) {
        boolean valid = isValid(text, keys);
        assertTrue(!valid || text.startsWith(token.substring(0, token.lastIndexOf('.') + 1)),
                "a token is valid that the issuer has not signed");
        return valid;
    }

    private static boolean isValid(String text, List<JWK> keys) {
        InstantSource clock = InstantSource.fixed(NOW);
        var authenticator = new OidcAuthenticator(ISSUER, List.of("ES256", "RS256", "PS512"),
                new IssuerKeys(() -> keys, Runnable::run, _ -> { }, clock, (_, _, _) -> { }),
                new ClaimRules(List.of("kvd"), "email", "oidc:", Map.of("team", "c"),
                        Duration.ofMinutes(1)), Runnable::run, clock);
        Verdict verdict =
                authenticator.check(new Credential.Token(text)).toCompletableFuture().join();
        if (verdict instanceof Verdict.Valid(String user, Instant expiry)) {
            assertTrue(user.matches("(?s)oidc:.+") && expiry.isAfter(NOW), verdict::toString);
        }
        return verdict instanceof Verdict.Valid;
    }

    private boolean acceptsDiscovery(Map<String, Object> document)
            throws ReflectiveOperationException {
        try {
            var keys = (URI) parser("keysUrl", Map.class).invoke(client, document);
            assertEquals("https", keys.getScheme().toLowerCase(Locale.ROOT));
            return true;
        } catch (InvocationTargetException failure) {
            if (failure.getCause() instanceof IOException) {
                return false;
            }
            throw failure;
        }
    }

    /// Verifies with the keys too, because some of their fields are decoded only then.
    private boolean acceptsKeys(Map<String, Object> document)
            throws JOSEException, ReflectiveOperationException {
        List<JWK> keys = new ArrayList<>();
        for (Object listed : document.get("keys") instanceof List<?> all ? all : List.of()) {
            ((Stream<?>) parser("parseIfUsable", Object.class).invoke(client, listed))
                    .forEach(usable -> keys.add((JWK) usable));
        }
        isValid(sign(Bytes.of("{\"alg\":\"RS256\"}"), CLAIMS), keys);
        return isValid(token, keys);
    }

    /// The client's other methods would connect to the URL that the fuzzer has made up.
    private static Method parser(String name, Class<?> parameter) throws NoSuchMethodException {
        Method method = IssuerClient.class.getDeclaredMethod(name, parameter);
        method.setAccessible(true);
        return method;
    }

    private static Map<String, Object> document(byte[] bytes) {
        try {
            return Optional.ofNullable(JSONObjectUtils.parse(new String(bytes, UTF_8)))
                    .orElse(Map.of());
        } catch (ParseException refusal) {
            return Map.of();
        }
    }

    private String sign(byte[] header, byte[] claims) throws JOSEException {
        String content = Base64URL.encode(header) + "." + Base64URL.encode(claims);
        return content + "." + new ECDSASigner(key)
                .sign(new JWSHeader(JWSAlgorithm.ES256), Bytes.of(content));
    }

    @Override
    public List<byte[]> seeds() {
        JWK rsa = new RSAKey.Builder(Base64URL.encode(BigInteger.ONE.shiftLeft(2_047).setBit(0)),
                Base64URL.encode(BigInteger.valueOf(65_537))).build();
        return List.of(
                Bytes.withMode(Mode.TOKEN.ordinal(), Bytes.of(token)),
                Bytes.withMode(Mode.HEADER.ordinal(), HEADER),
                Bytes.withMode(Mode.CLAIMS.ordinal(), CLAIMS),
                Bytes.withMode(Mode.DISCOVERY.ordinal(), Bytes.of(
                        "{\"issuer\":\"%1$s\",\"jwks_uri\":\"%1$s:1/keys?a\"}".formatted(ISSUER))),
                Bytes.withMode(Mode.KEYS.ordinal(),
                        Bytes.of(new JWKSet(List.of(rsa, key)).toString())));
    }
}
