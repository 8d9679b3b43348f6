package kv.member.service.auth.token;

import com.google.protobuf.ByteString;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jose.util.JSONObjectUtils;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.text.ParseException;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.spi.authentication.Identity;
import kv.member.loop.Clock;

/// JSON Web Tokens (RFC 7519) with etcd's claims: user name, auth revision of the login, and expiry
/// time. Members do not store these tokens: any member with the key can verify them.
///
/// Access to keys requires the current auth revision, so any change of users or roles invalidates
/// older tokens for keys. Calls that only need the role `root` do not compare the revision. So
/// that a new password ends them too, a token names its password by the claim `kvd_login`, a digest
/// of the salt, which etcd ignores. For tokens without it, each member keeps the lowest
/// valid revision per user in memory, raised when the user is deleted or gets a new password.
///
/// Verifying a signature takes up to 0.5 ms, so verified tokens are cached until they expire. An
/// entry counts only as long as the keys that have verified it are in use.
public final class SignedTokens implements Tokens {

    private static final int MAX_VERIFIED = 10_000;
    private static final int MAX_CHANGED = 10_000;
    private static final String LOGIN = "kvd_login";
    private static final int LOGIN_BYTES = 12;
    /// Where the salt ends in the shortest form of a bcrypt hash: `$2$10$` and 22 characters.
    private static final int SALT_END = 28;
    /// The signed header and claims, and the signature. Nimbus would skip other characters.
    private static final Pattern FORM = Pattern.compile("(([\\w-]+)\\.([\\w-]+))\\.([\\w-]+)");

    private final SigningMethod method;
    private final TokenKeys keys;
    private final long ttlNs;
    private final Clock clock;
    private final Map<String, Verified> verified = new ConcurrentHashMap<>();
    /// Lowest auth revision of a valid token, by user.
    private final Map<String, Long> lowestByUser = new ConcurrentHashMap<>();
    /// Lowest auth revision of a valid token, for all users.
    private volatile long lowestRevision;

    /// @param login see [#login]; null if the token does not have this claim
    private record Verified(Identity caller, long expiresMs, String login, TokenKeys.Pair keys) {
    }

    /// @param ttlNs lifetime of a token in nanoseconds
    SignedTokens(SigningMethod method, TokenKeys keys, long ttlNs, Clock clock) {
        this.method = method;
        this.keys = keys;
        this.ttlNs = ttlNs;
        this.clock = clock;
    }

    @Override
    public String newPrefix() {
        return "";
    }

    @Override
    public void issue(String prefix, long index, String user) {
        // nothing to store: the signature is enough to verify a token
    }

    @Override
    public String text(String prefix, long index, Identity user, ByteString passwordHash) {
        JWSSigner signer = keys.pair().signing().orElseThrow(() -> new KvException(
                StatusCode.UNKNOWN, "auth: token signing attempted with verify-only key"));
        Map<String, Object> claims = new TreeMap<>(Map.of(
                "exp", TimeUnit.MILLISECONDS.toSeconds(
                        clock.unixMs() + TimeUnit.NANOSECONDS.toMillis(ttlNs)),
                "revision", user.authRevision(), "username", user.user(),
                LOGIN, login(passwordHash)));
        var token = new JWSObject(
                method.header(), new Payload(JSONObjectUtils.toJSONString(claims)));
        try {
            token.sign(signer);
            return token.serialize();
        } catch (JOSEException e) {
            throw new KvException(StatusCode.UNKNOWN, "cannot sign the token: " + e.getMessage());
        }
    }

    /// Names a password by its salt, which is new for each one. The rest of the hash is left out:
    /// with a salt that can be guessed, whoever sees a token could try passwords against it.
    private static String login(ByteString passwordHash) {
        ByteString salt = passwordHash.substring(0, Math.min(passwordHash.size(), SALT_END));
        try {
            return Base64URL.encode(Arrays.copyOf(MessageDigest.getInstance("SHA-256")
                    .digest(salt.toByteArray()), LOGIN_BYTES)).toString();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    @Override
    public Optional<Identity> find(String token, Accounts accounts) {
        TokenKeys.Pair pair = keys.pair();
        Verified known = verified.get(token);
        if (known == null || known.keys() != pair) {
            known = verify(token, pair);
            if (known == null) {
                return Optional.empty();
            }
            if (verified.size() >= MAX_VERIFIED) {
                verified.clear();
            }
            verified.put(token, known);
        }
        if (clock.unixMs() >= known.expiresMs()) {
            verified.remove(token);
            return Optional.empty();
        }
        return samePassword(known, accounts) && notRevoked(known.caller())
                ? Optional.of(known.caller()) : Optional.empty();
    }

    /// A member that has not reached the revision of the login may still have an older password.
    private static boolean samePassword(Verified token, Accounts accounts) {
        return token.login() == null || token.caller().authRevision() >= accounts.revision()
                || accounts.passwordHash(token.caller().user()).map(SignedTokens::login)
                        .filter(token.login()::equals).isPresent();
    }

    private boolean notRevoked(Identity caller) {
        return caller.authRevision() >= lowestRevision
                && caller.authRevision() >= lowestByUser.getOrDefault(caller.user(), 0L);
    }

    /// Verifies the signature of a token, and parses it only then.
    ///
    /// @return null if the signature or the format is wrong
    private Verified verify(String token, TokenKeys.Pair pair) {
        Matcher parts = FORM.matcher(token);
        try {
            boolean signed = parts.matches() && pair.checking().verify(method.header(),
                    parts.group(1).getBytes(StandardCharsets.US_ASCII),
                    new Base64URL(parts.group(4)));
            return signed && method.name().equals(decode(parts.group(2)).get("alg"))
                    ? read(decode(parts.group(3)), pair) : null;
        } catch (JOSEException | ParseException notOurs) {
            return null;
        }
    }

    private static Map<String, Object> decode(String part) throws ParseException {
        Map<String, Object> json = JSONObjectUtils.parse(new Base64URL(part).decodeToString());
        return json == null ? Map.of() : json;
    }

    /// Reads the claims as etcd does, which demands nothing of those that it does not use.
    private Verified read(Map<String, Object> claims, TokenKeys.Pair pair) {
        if (claims.get("username") instanceof String user
                && claims.get("revision") instanceof Number revision
                && claims.getOrDefault("exp", Long.MAX_VALUE) instanceof Number expires
                && claims.getOrDefault("nbf", 0) instanceof Number begins
                && clock.unixMs() >= inMs(begins)) {
            return new Verified(new Identity(user, revision.longValue()), inMs(expires),
                    claims.get(LOGIN) instanceof String login ? login : null, pair);
        }
        return null;
    }

    private static long inMs(Number seconds) {
        return TimeUnit.SECONDS.toMillis(seconds.longValue());
    }

    @Override
    public long madeBy(String token) {
        return 0;
    }

    @Override
    public void forget(String user, long authRevision) {
        if (lowestByUser.size() >= MAX_CHANGED) {
            lowestRevision = authRevision;
            lowestByUser.clear();
        }
        lowestByUser.put(user, authRevision);
    }

    @Override
    public void forgetAll() {
        // Tokens stay valid until they expire, as in etcd.
    }

    @Override
    public void stopReloading() {
        keys.close();
    }
}
