package kv.plugin.auth.oidc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.PlainObject;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionException;
import kv.api.spi.authentication.Authenticator;
import kv.api.spi.authentication.Credential;
import kv.api.spi.authentication.Verdict;
import kv.testing.Stretch;
import kv.transport.tls.file.OwnCertificate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The plugin with an issuer on loopback.
class OidcTest {

    private static final long START = 1_800_000_000;
    private static final Verdict ANN =
            new Verdict.Valid("oidc:ann", Instant.ofEpochSecond(START + 3_600));

    @TempDir
    static Path directory;
    private static RSAKey rsa;
    private static ECKey next;

    private final Map<String, String> settings = new HashMap<>();
    private final ArrayDeque<Runnable> timers = new ArrayDeque<>();
    private LoopbackIssuer issuer;
    private Instant now = Instant.ofEpochSecond(START);
    private Authenticator plugin;

    @BeforeAll
    static void createKeys() throws JOSEException {
        rsa = new RSAKeyGenerator(2_048).keyID("first").generate();
        next = new ECKeyGenerator(Curve.P_256).keyID("next").generate();
    }

    @BeforeEach
    void startIssuer() throws Exception {
        issuer = new LoopbackIssuer(directory);
        issuer.publish(rsa);
        settings.putAll(Map.of("issuer", issuer.url, "audiences", "other,kvd",
                "algorithms", "RS256,ES256", "ca-file", issuer.certificate.toString()));
    }

    @AfterEach
    void stopIssuer() throws Exception {
        issuer.close();
    }

    private void start() {
        plugin = OidcProvider.create(
                new FakePluginContext(settings), Runnable::run, timers::add, () -> now);
    }

    /// @param changes names and values; null removes a claim
    private Payload claims(Object... changes) {
        Map<String, Object> claims = new HashMap<>(
                Map.of("iss", issuer.url, "aud", "kvd", "sub", "ann", "exp", START + 3_600));
        for (int i = 0; i < changes.length; i += 2) {
            Object value = changes[i + 1];
            claims.compute((String) changes[i], (_, _) -> value);
        }
        return new Payload(claims);
    }

    private static String sign(JWSHeader.Builder header, JWSSigner signer, Payload claims)
            throws JOSEException {
        var token = new JWSObject(header.build(), claims);
        token.sign(signer);
        return token.serialize();
    }

    private String token(Object... changes) throws JOSEException {
        return sign(new JWSHeader.Builder(JWSAlgorithm.RS256).keyID("first"),
                new RSASSASigner(rsa), claims(changes));
    }

    private String tokenOfNextKey() throws JOSEException {
        return sign(new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("next"),
                new ECDSASigner(next), claims());
    }

    private Verdict check(String token) {
        return plugin.check(new Credential.Token(token)).toCompletableFuture().join();
    }

    private void assertRefused(String reason, String token) {
        String given = assertInstanceOf(Verdict.Invalid.class, check(token)).reason();
        assertTrue(given.contains(reason), given);
    }

    private void assertNoVerdict(String reason, String token) {
        String given = assertThrows(CompletionException.class, () -> check(token)).getMessage();
        assertTrue(given.contains(reason), given);
    }

    @Test
    void judgesTheClaims() throws JOSEException {
        start();
        assertEquals(ANN, check(token()));
        assertEquals(ANN, check(token("aud", List.of("third", "kvd"), "nbf", START + 60)));
        assertEquals("oidc:root", ((Verdict.Valid) check(token("sub", "root"))).user());
        assertRefused("is for [third]", token("aud", "third"));
        assertRefused("is for []", token("aud", null));
        assertRefused("expired", token("exp", START));
        assertRefused("no claim exp", token("exp", null));
        assertRefused("malformed", token("exp", "never"));
        assertRefused("not valid before", token("nbf", START + 61));
        assertRefused("no text in the claim sub", token("sub", ""));
        assertRefused("not a token of", token("iss", issuer.url + "/"));
        assertFalse(plugin.handles(new Credential.Token("gduttGdzlCWkQzho.42")));
        assertFalse(plugin.handles(new Credential.Password("oidc:ann", "secret")));
        assertEquals(2, issuer.requests.size());
    }

    @Test
    void demandsVerifiedAddressesAndRequiredClaims() throws JOSEException {
        settings.putAll(Map.of(
                "username-claim", "email", "username-prefix", "-", "required-claims", "team=a"));
        start();
        assertEquals("a@b", ((Verdict.Valid) check(token("email", "a@b", "team", "a"))).user());
        assertInstanceOf(Verdict.Valid.class,
                check(token("email", "a@b", "team", "a", "email_verified", true)));
        assertRefused("not verified", token("email", "a@b", "team", "a", "email_verified", false));
        assertRefused("not verified", token("email", "a@b", "team", "a", "email_verified", "true"));
        assertRefused("team=a", token("email", "a@b", "team", "b"));
        assertRefused("claim email", token("team", "a"));
    }

    @Test
    void refusesTokensThatTheIssuerHasNotSigned() throws JOSEException {
        start();
        assertRefused("not signed", new PlainObject(claims()).serialize());
        assertRefused("see the setting", sign(new JWSHeader.Builder(JWSAlgorithm.HS256),
                new MACSigner(rsa.toPublicKey().getEncoded()), claims()));
        assertRefused("see the setting",
                sign(new JWSHeader.Builder(JWSAlgorithm.RS512), new RSASSASigner(rsa), claims()));
        assertRefused("no key", sign(new JWSHeader.Builder(JWSAlgorithm.ES256)
                .jwk(next.toPublicJWK()), new ECDSASigner(next), claims()));
        assertRefused("no key", token().replace(
                claims().toBase64URL().toString(), claims("sub", "bob").toBase64URL().toString()));
        assertEquals(ANN, check(
                sign(new JWSHeader.Builder(JWSAlgorithm.RS256), new RSASSASigner(rsa), claims())));
    }

    @Test
    void hasAVerdictOnEveryDamagedToken() throws JOSEException {
        start();
        String[] parts = token().split("\\.");
        var random = new Random(1);
        for (int i = 0; i < 300; i++) {
            String[] damaged = parts.clone();
            byte[] part = new Base64URL(parts[i % 3]).decode();
            part[random.nextInt(part.length)] ^= (byte) (1 << random.nextInt(8));
            damaged[i % 3] = Base64URL.encode(part).toString();
            assertInstanceOf(Verdict.Invalid.class, check(String.join(".", damaged)));
        }
        for (String json : List.of("null", "[]", "{}", "{\"a\":" + "[".repeat(10_000))) {
            assertRefused("malformed", Base64URL.encode(json) + "." + parts[1] + "." + parts[2]);
            assertRefused("not a token", parts[0] + "." + Base64URL.encode(json) + "." + parts[2]);
        }
    }

    @Test
    void followsARotationWithFewRequests() throws JOSEException {
        start();
        issuer.publish(rsa, next);
        assertRefused("no key", tokenOfNextKey());
        assertEquals(2, issuer.requests.size());
        now = now.plus(IssuerKeys.MIN_FETCH_INTERVAL);
        assertEquals(ANN, check(tokenOfNextKey()));
        issuer.publish(next);
        assertEquals(ANN, check(token()));
        now = now.plus(IssuerKeys.MAX_AGE);
        assertRefused("no key", token());
        assertEquals(6, issuer.requests.size());
    }

    @Test
    void keepsItsKeysDuringAnOutage() throws Exception {
        issuer.documents.remove("/keys");
        start();
        assertNoVerdict("status 503", token());
        issuer.publish(rsa);
        now = now.plus(IssuerKeys.MIN_FETCH_INTERVAL);
        assertEquals(ANN, check(token()));
        issuer.close();
        now = now.plus(IssuerKeys.MAX_AGE);
        assertEquals(ANN, check(token()));
        assertNoVerdict("cannot get", tokenOfNextKey());
    }

    @Test
    void dropsAWithdrawnKeySoonAfterAFailedFetch() throws Exception {
        start();
        issuer.documents.remove("/keys");
        now = now.plus(IssuerKeys.MAX_AGE);
        assertEquals(ANN, check(token()));
        timers.remove().run();
        issuer.publish(next);
        timers.remove().run();
        assertRefused("no key", token());
        assertEquals(0, timers.size());
    }

    @Test
    void repeatsOnlyTheLastFailedFetchAndNoneAfterTheEnd() throws Exception {
        issuer.documents.clear();
        start();
        now = now.plus(IssuerKeys.MIN_FETCH_INTERVAL);
        assertNoVerdict("status 503", token());
        timers.remove().run();
        plugin.close();
        timers.remove().run();
        assertEquals(2, issuer.requests.size());
        assertEquals(0, timers.size());
    }

    @Test
    void needsNoDiscoveryWithTheUrlOfTheKeys() throws JOSEException {
        issuer.documents.remove(LoopbackIssuer.DISCOVERY);
        settings.put("keys-url", issuer.url + "/keys");
        start();
        assertEquals(ANN, check(token()));
        settings.put("discovery-url", issuer.url);
        assertThrows(IllegalArgumentException.class, this::start);
    }

    @Test
    void takesKeysOnlyFromTheIssuer() throws Exception {
        issuer.publishDiscovery(issuer.url + "/other", issuer.url + "/keys");
        start();
        assertNoVerdict("is for the issuer", token());
        issuer.publishDiscovery(issuer.url, issuer.url.replace("https", "http") + "/keys");
        start();
        assertNoVerdict("no https URL", token());
        settings.put("ca-file", OwnCertificate.files("test", directory.resolve("other"),
                List.of("127.0.0.1"), 1).getFirst().path().toString());
        start();
        assertNoVerdict("cannot get", token());
    }

    @Test
    void skipsUnusableKeysAndRefusesHugeDocuments() throws JOSEException {
        issuer.publish(rsa, new ECKey.Builder(next).keyUse(KeyUse.ENCRYPTION).build());
        issuer.documents.compute("/keys", (_, keys) -> keys.replace("[", "[7,null,{\"kty\":1},"));
        start();
        assertEquals(ANN, check(token()));
        assertRefused("no key", tokenOfNextKey());
        issuer.documents.put("/keys", " ".repeat(IssuerClient.MAX_DOCUMENT_BYTES) + "{}");
        start();
        assertNoVerdict("has more than", token());
    }

    @Test
    void readsTheBearerTokenForEachFetch() throws Exception {
        Path file = Files.writeString(directory.resolve("token"), "one\n");
        issuer.documents.put("/inside?a=b", issuer.documents.remove(LoopbackIssuer.DISCOVERY));
        settings.putAll(
                Map.of("token-file", file.toString(), "discovery-url", issuer.url + "/inside?a=b"));
        start();
        Files.writeString(file, "\uFEFFtwo\r\n");
        now = now.plus(IssuerKeys.MAX_AGE);
        assertEquals(ANN, check(token()));
        assertEquals(List.of("one", "one", "two", "two"), issuer.requests.stream()
                .flatMap(List::stream).filter(line -> line.startsWith("Authorization: Bearer "))
                .map(line -> line.split(" ")[2]).toList());
    }

    @Test
    void refusesUnsafeSettings() {
        Map.of("issuer", issuer.url.replace("https", "http"), "algorithms", "RS256,HS256",
                "audiences", "", "username-prefix", "", "required-claims", "team",
                "keys-url", issuer.url.replace("https", "http"),
                "ca-file", directory + "/missing", "token-file", directory + "/missing")
                .forEach((key, text) -> {
                    Map<String, String> wrong = new HashMap<>(settings);
                    wrong.put(key, text);
                    assertThrows(IllegalArgumentException.class,
                            () -> new OidcProvider().create(new FakePluginContext(wrong)), key);
                });
    }

    @Test
    void longTokensCostNoMoreThanTheirSize() {
        start();
        Stretch.upTo(1 << 20, this::check).check("<<a>>.<<b>>.<<c>>", "<<a.>>");
        String claims = "{\"iss\":\"" + issuer.url + "\",";
        Stretch.upTo(1 << 17, json -> check(Base64URL.encode("{\"alg\":\"RS256\"}") + "."
                + Base64URL.encode(json) + ".AAAA")).check(claims + "\"exp\":<<1>>}",
                        claims + "\"a\":<<[>><<]>>}", claims + "<<\"a{n}\":1,>>\"b\":1}");
    }
}
