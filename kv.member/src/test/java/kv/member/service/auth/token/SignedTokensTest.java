package kv.member.service.auth.token;

import static kv.member.service.auth.token.OneUser.HASH;
import static kv.member.service.auth.token.OneUser.at;
import static kv.testing.Polling.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import kv.api.KvException;
import kv.api.spi.authentication.Identity;
import kv.member.config.AuthConfig;
import kv.member.config.RefusedStart;
import kv.testing.Stretch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SignedTokensTest {

    /// Keys created for this test. The elliptic-curve key has OpenSSL's traditional format.
    private static final String EC_KEY = """
            -----BEGIN EC PRIVATE KEY-----
            MHcCAQEEIK9i5yfWGOlI7oCcyQ0a53XbVWtzuB4IJ9eN5PhdcdMnoAoGCCqGSM49
            AwEHoUQDQgAElsXuNlRsah9d3onyErUrVfC2PsTk84Wet7LTb7qPWV81/rgk6O9r
            gGPm7LTPzDlf6RPmrnHj5SKYEhiNGBMsJw==
            -----END EC PRIVATE KEY-----
            """;
    private static final String EC_PUBLIC_KEY = """
            -----BEGIN PUBLIC KEY-----
            MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAElsXuNlRsah9d3onyErUrVfC2PsTk
            84Wet7LTb7qPWV81/rgk6O9rgGPm7LTPzDlf6RPmrnHj5SKYEhiNGBMsJw==
            -----END PUBLIC KEY-----
            """;
    private static final String ED_KEY = """
            -----BEGIN PRIVATE KEY-----
            MC4CAQAwBQYDK2VwBCIEIJWBmdtBkGOelWuAgwNLJLfXlEkesOEuoSOm6Yum08Ab
            -----END PRIVATE KEY-----
            """;

    /// A token for root, issued by etcd 3.7.1 with these keys at auth revision 4, valid for a
    /// hundred years.
    private static final String EC_TOKEN =
            "eyJhbGciOiJFUzI1NiIsInR5cCI6IkpXVCJ9.eyJleHAiOjQ5NTEyMjAyODIsInJldmlza"
                    + "W9uIjo0LCJ1c2VybmFtZSI6InJvb3QifQ.9PSWuABlh9yMq8pb91-kGA_ugznNepaYo4-f"
                    + "La45uNN1TaT_UiYZF5SxIofO-ZafBDkX96WjWmWqRMIa-j5OVQ";
    private static final String ED_TOKEN =
            "eyJhbGciOiJFZERTQSIsInR5cCI6IkpXVCJ9.eyJleHAiOjQ5NTEyMjAyOTIsInJldmlza"
                    + "W9uIjo0LCJ1c2VybmFtZSI6InJvb3QifQ.2bJXaTblvj6RM_nrvUN3Ho7wQNrs-eLXgqSJ"
                    + "RGKrzSQh6s3bL12ZPq-eXPYH5EP697-jf4qAZp7YF30H5ceMAQ";

    /// This key size is fast to generate, and long enough for all signature methods.
    private static final int SHORT_KEY_BITS = 1_024;

    private static final Identity ANN = new Identity("ann", 9);

    @TempDir
    private Path directory;
    private final SetClock clock = new SetClock();

    private Path file(String name, String content) throws IOException {
        return Files.writeString(directory.resolve(name), content);
    }

    private Tokens tokens(String options) {
        return TokenOptions.open(
                new AuthConfig("jwt," + options, 0, 4, false, Optional.empty()),
                clock, new Random(1), 0);
    }

    private static String pem(String type, byte[] der) {
        return "-----BEGIN " + type + "-----\n" + Base64.getMimeEncoder().encodeToString(der)
                + "\n-----END " + type + "-----\n";
    }

    @Test
    void issuedByEtcdAreValid() throws IOException {
        Optional<Identity> root = Optional.of(new Identity("root", 4));
        assertEquals(root, tokens("sign-method=ES256,priv-key=" + file("ec", EC_KEY))
                .find(EC_TOKEN, at(99)));
        assertEquals(root, tokens("sign-method=ES256,pub-key=" + file("pub", EC_PUBLIC_KEY))
                .find(EC_TOKEN, at(99)));
        assertEquals(root, tokens("sign-method=EdDSA,priv-key=" + file("ed", ED_KEY))
                .find(ED_TOKEN, at(99)));
    }

    private static Path recorded(String name) {
        return Path.of(System.getProperty("kvd.root"), "tests/golden/logins", name);
    }

    static Stream<Arguments> recordedTokens() throws IOException {
        return Files.readAllLines(recorded("tokens.tsv")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> Arguments.of((Object[]) line.split("\t")));
    }

    @ParameterizedTest(name = "{0} {1} {2}")
    @MethodSource("recordedTokens")
    void ofOtherProgramsStayValid(String program, String method, String key, String token) {
        Tokens tokens = tokens("sign-method=" + method + ",priv-key=" + recorded(key + ".key"));
        assertEquals(Optional.of(new Identity("root", 4)), tokens.find(token, at(5)), program);
        assertEquals(Optional.empty(), tokens.find(token + "!", at(5)));
        String own = tokens.text("", 1, ANN, HASH);
        assertEquals(Optional.of(ANN), tokens.find(own, at(9)));
        assertEquals(token.split("\\.")[0], own.split("\\.")[0]);
    }

    @Test
    void endWithThePasswordAtAMemberThatHasNotSeenItsChange() throws IOException {
        String options = "sign-method=HS256,priv-key=" + file("secret", "a secret");
        String token = tokens(options).text("", 1, ANN, HASH);
        String ofDeleted = tokens(options).text("", 1, new Identity("bob", 9), HASH);
        Tokens restarted = tokens(options);
        ByteString other = OneUser.hash('e', 'b');
        assertEquals(Optional.of(ANN), restarted.find(token, at(10)));
        assertEquals(Optional.of(ANN), restarted.find(token, new OneUser(8, other)));
        assertEquals(Optional.empty(), restarted.find(token, new OneUser(10, other)));
        assertEquals(Optional.empty(), restarted.find(ofDeleted, at(10)));
    }

    /// The salt can be guessed if a member of etcd 3.4 has proposed the password.
    @Test
    void doNotDependOnThePassword() throws IOException {
        Tokens tokens = tokens("sign-method=HS256,priv-key=" + file("secret", "a secret"));
        assertEquals(tokens.text("", 1, ANN, OneUser.hash('e', 'a')),
                tokens.text("", 1, ANN, OneUser.hash('e', 'b')));
    }

    @ParameterizedTest
    @CsvSource({"RS256, RSA", "PS384, RSA", "ES384, EC", "EdDSA, Ed25519"})
    void areIssuedAndCheckedWithEveryKindOfKey(String method, String algorithm) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        if (method.equals("ES384")) {
            generator.initialize(new ECGenParameterSpec("secp384r1"));
        } else if (algorithm.equals("RSA")) {
            generator.initialize(SHORT_KEY_BITS);
        }
        KeyPair pair = generator.generateKeyPair();
        Path signing = file("key", pem("PRIVATE KEY", pair.getPrivate().getEncoded()));
        Path checking = file("pub", pem("PUBLIC KEY", pair.getPublic().getEncoded()));
        String token = tokens("sign-method=" + method + ",priv-key=" + signing + ",pub-key="
                + checking).text("", 1, ANN, HASH);
        assertEquals(Optional.of(ANN),
                tokens("sign-method=" + method + ",pub-key=" + checking).find(token, at(1)));
    }

    @Test
    void areSignedWithASecretToo() throws IOException {
        Tokens tokens = tokens("sign-method=HS256,priv-key=" + file("secret", "a secret"));
        assertEquals(Optional.of(ANN), tokens.find(tokens.text("", 1, ANN, HASH), at(1)));
    }

    @Test
    void expire() throws IOException {
        Tokens tokens = tokens("ttl=1m,sign-method=EdDSA,priv-key=" + file("ed", ED_KEY));
        String token = tokens.text("", 1, ANN, HASH);
        clock.pass(59);
        assertTrue(tokens.find(token, at(1)).isPresent());
        clock.pass(1);
        assertEquals(Optional.empty(), tokens.find(token, at(1)));
    }

    @Test
    void endWithTheUsersPassword() throws IOException {
        Tokens tokens = tokens("sign-method=EdDSA,priv-key=" + file("ed", ED_KEY));
        String old = tokens.text("", 1, ANN, HASH);
        assertEquals(Optional.of(ANN), tokens.find(old, at(9)));
        tokens.forget("bob", 10);
        assertEquals(Optional.of(ANN), tokens.find(old, at(10)));
        tokens.forget("ann", 11);
        assertEquals(Optional.empty(), tokens.find(old, at(11)));
        Identity again = new Identity("ann", 11);
        assertEquals(Optional.of(again), tokens.find(tokens.text("", 2, again, HASH), at(11)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "a.b.c", "..", "e30.e30.e30", "bnVsbA.e30.", "\u00e9.b.c"})
    void ofAnotherFormAreNotValid(String token) throws IOException {
        assertEquals(Optional.empty(),
                tokens("sign-method=EdDSA,priv-key=" + file("ed", ED_KEY)).find(token, at(1)));
    }

    /// Another program with the key may sign any claims.
    @Test
    void withClaimsOfOtherTypesAreNotValid() throws Exception {
        Tokens tokens = tokens("sign-method=HS256,priv-key=" + file("secret", "a secret"));
        String valid = "{'username':'ann','revision':9";
        assertEquals(Optional.of(ANN), tokens.find(signed(valid + "}"), at(1)));
        for (String claim : List.of("username", "revision", "exp", "nbf")) {
            for (String value : List.of("null", "true", "[]", "{}", "[".repeat(50_000))) {
                String claims = valid.replace("'" + claim + "'", "'other'")
                        + ",'" + claim + "':" + value + "}";
                assertEquals(Optional.empty(), tokens.find(signed(claims), at(1)), claim);
            }
        }
    }

    @Test
    void withRandomDamageAreNotValid() throws IOException {
        Tokens tokens = tokens("sign-method=HS256,priv-key=" + file("secret", "a secret"));
        String valid = tokens.text("", 1, ANN, HASH);
        var random = new Random(1);
        for (int round = 0; round < 5_000; round++) {
            char[] token = valid.toCharArray();
            // Not the last character, because two of its bits are padding.
            token[random.nextInt(token.length - 1)] ^= (char) random.nextInt(1, 256);
            assertEquals(Optional.empty(), tokens.find(new String(token), at(1)));
        }
    }

    private static String signed(String claims) throws GeneralSecurityException {
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        String content = base64.encodeToString("{\"alg\":\"HS256\"}".getBytes()) + "."
                + base64.encodeToString(claims.replace('\'', '"').getBytes());
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec("a secret".getBytes(), "HmacSHA256"));
        return content + "." + base64.encodeToString(mac.doFinal(content.getBytes()));
    }

    @Test
    void ofOthersAreNotValid() throws IOException {
        Tokens tokens = tokens("sign-method=EdDSA,priv-key=" + file("ed", ED_KEY));
        String[] parts = ED_TOKEN.split("\\.");
        String claims = Base64.getUrlEncoder().withoutPadding().encodeToString(
                "{\"username\":\"root\",\"revision\":5}".getBytes());
        assertEquals(Optional.empty(),
                tokens.find(parts[0] + "." + claims + "." + parts[2], at(1)));
        assertEquals(Optional.empty(), tokens.find(EC_TOKEN, at(1)));
        String unsigned = Base64.getUrlEncoder().withoutPadding().encodeToString(
                "{\"alg\":\"none\"}".getBytes());
        assertEquals(Optional.empty(), tokens.find(unsigned + "." + claims + ".", at(1)));
    }

    @Test
    void cannotBeIssuedWithAPublicKeyAlone() throws IOException {
        Tokens tokens = tokens("sign-method=ES256,pub-key=" + file("pub", EC_PUBLIC_KEY));
        assertEquals("auth: token signing attempted with verify-only key",
                assertThrows(KvException.class, () -> tokens.text("", 1, ANN, HASH)).getMessage());
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void followKeyFilesThatChange() throws IOException, GeneralSecurityException {
        Path file = file("ed", ED_KEY);
        Tokens tokens = tokens("sign-method=EdDSA,priv-key=" + file);
        assertTrue(tokens.find(ED_TOKEN, at(1)).isPresent());
        var warned = new CompletableFuture<Void>();
        Logger log = Logger.getLogger(TokenKeys.class.getName());
        log.setFilter(record -> record.getLevel() != Level.WARNING || warned.complete(null));
        try {
            Files.writeString(file, "half a key");
            await(() -> tokens.find(ED_TOKEN, at(1)).isEmpty() || warned.isDone());
        } finally {
            log.setFilter(null);
        }
        assertTrue(tokens.find(ED_TOKEN, at(1)).isPresent());
        Files.writeString(file, pem("PRIVATE KEY", KeyPairGenerator.getInstance("Ed25519")
                .generateKeyPair().getPrivate().getEncoded()));
        await(() -> tokens.find(ED_TOKEN, at(1)).isEmpty());
        assertEquals(Optional.of(ANN), tokens.find(tokens.text("", 1, ANN, HASH), at(1)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "bogus | auth: invalid auth options",
        "JWT | auth: invalid auth options",
        "jwt | auth: invalid auth options",
        "jwt,foo | auth: invalid auth options",
        "jwt,sign-method=XX | auth: invalid auth options",
        "jwt,sign-method=RS256 | auth: missing key data",
        "jwt,sign-method=RS256,pub-key=/absent | auth: invalid auth options",
        "jwt,sign-method=RS256,priv-key=/absent,ttl=x | auth: invalid auth options",
        "jwt,pub-key=a,pub-key=b,sign-method=RS256 | auth: invalid auth options"
    })
    void needOptionsThatHold(String option, String reason) {
        RefusedStart refusal = assertThrows(RefusedStart.class, () -> TokenOptions.open(
                new AuthConfig(option, 0, 4, false, Optional.empty()),
                clock, new Random(1), 0));
        assertEquals(reason, refusal.reason());
        assertTrue(refusal.nextStep().orElseThrow().contains("ttl=24h"));
    }

    @Test
    void longTokensCostNoMoreThanTheirSize() throws IOException {
        Tokens tokens = tokens("sign-method=HS256,priv-key=" + file("secret", "a secret"));
        Stretch.upTo(1 << 20, token -> tokens.find(token, at(1)))
                .check("<<a>>.<<b>>.<<c>>", "<<a.>>", "<<a>>");
    }
}
