package kv.member.auth.token;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.spi.authentication.Identity;
import kv.member.loop.Clock;

/// JSON Web Tokens (RFC 7519) with etcd's claims: user name, auth revision of the login, and expiry
/// time. Members do not store these tokens: any member with the key can verify them.
///
/// Access to keys requires the current auth revision, so any change of users or roles invalidates
/// older tokens for keys. Calls that only need the role `root` do not compare the revision. For
/// them, each member keeps the lowest valid revision per user, raised when the user is deleted or
/// gets a new password. This is kept in memory only; after a restart it is rebuilt from the log
/// entries that are applied again.
///
/// Verifying a signature takes up to 0.5 ms, so verified tokens are cached until they expire. Key
/// files are checked for changes at most once a second, when a token is created or verified.
public final class SignedTokens implements Tokens {

    private static final int MAX_VERIFIED = 10_000;
    private static final int MAX_CHANGED = 10_000;
    private static final long REFRESH_NS = TimeUnit.SECONDS.toNanos(1);
    private static final double MS_PER_SECOND = 1_000;

    private final SigningMethod method;
    private final TokenKeys keys;
    private final long ttlNs;
    private final Clock clock;
    private final Map<String, Verified> verified = new ConcurrentHashMap<>();
    /// Lowest auth revision of a valid token, by user.
    private final Map<String, Long> lowestByUser = new ConcurrentHashMap<>();
    /// Lowest auth revision of a valid token, for all users.
    private volatile long lowestRevision;
    private volatile long refreshedNs;

    private record Verified(Identity caller, double expiresMs) {
    }

    /// @param ttlNs lifetime of a token in nanoseconds
    SignedTokens(SigningMethod method, TokenKeys keys, long ttlNs, Clock clock) {
        this.method = method;
        this.keys = keys;
        this.ttlNs = ttlNs;
        this.clock = clock;
        refreshedNs = clock.nowNs();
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
    public String text(String prefix, long index, Identity user) {
        refreshKeys();
        var key = keys.pair().signing().orElseThrow(() -> new KvException(StatusCode.UNKNOWN,
                "auth: token signing attempted with verify-only key"));
        JsonObject header = new JsonObject();
        header.addProperty("alg", method.name());
        header.addProperty("typ", "JWT");
        JsonObject claims = new JsonObject();
        claims.addProperty("exp", TimeUnit.MILLISECONDS.toSeconds(
                clock.unixMs() + TimeUnit.NANOSECONDS.toMillis(ttlNs)));
        claims.addProperty("revision", user.authRevision());
        claims.addProperty("username", user.user());
        String content = encode(header) + "." + encode(claims);
        try {
            return content + "." + encode(method.sign(bytes(content), key));
        } catch (GeneralSecurityException e) {
            throw new KvException(StatusCode.UNKNOWN, "cannot sign the token: " + e.getMessage());
        }
    }

    private static String encode(JsonObject json) {
        return encode(json.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    @Override
    public Optional<Identity> find(String token, long authRevision) {
        refreshKeys();
        Verified known = verified.get(token);
        if (known == null) {
            known = verify(token);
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
        return Optional.of(known.caller()).filter(this::notRevoked);
    }

    private boolean notRevoked(Identity caller) {
        return caller.authRevision() >= lowestRevision
                && caller.authRevision() >= lowestByUser.getOrDefault(caller.user(), 0L);
    }

    /// Verifies the format and the signature of a token.
    ///
    /// @return null if either is wrong
    private Verified verify(String token) {
        String[] parts = token.split("\\.", -1);
        if (parts.length != 3) {
            return null;
        }
        try {
            JsonObject header = decode(parts[0]);
            byte[] signature = Base64.getUrlDecoder().decode(parts[2]);
            boolean signed = method.name().equals(text(header, "alg"))
                    && method.verify(bytes(parts[0] + "." + parts[1]), signature,
                            keys.pair().checking());
            return signed ? read(decode(parts[1])) : null;
        } catch (GeneralSecurityException | IllegalArgumentException | JsonParseException
                | IllegalStateException notOurs) {
            return null;
        }
    }

    private Verified read(JsonObject claims) {
        String user = text(claims, "username");
        Double revision = number(claims, "revision");
        Double expires = time(claims, "exp", Double.POSITIVE_INFINITY);
        Double begins = time(claims, "nbf", Double.NEGATIVE_INFINITY);
        if (user == null || revision == null || expires == null || begins == null
                || clock.unixMs() < begins * MS_PER_SECOND) {
            return null;
        }
        return new Verified(new Identity(user, revision.longValue()), expires * MS_PER_SECOND);
    }

    /// Reads an optional claim; null if it is not a number.
    private static Double time(JsonObject claims, String name, Double ifMissing) {
        return claims.has(name) ? number(claims, name) : ifMissing;
    }

    private static JsonObject decode(String part) {
        String text = new String(Base64.getUrlDecoder().decode(part), StandardCharsets.UTF_8);
        return JsonParser.parseString(text).getAsJsonObject();
    }

    /// Reads a claim that must be a string.
    ///
    /// @return null if the claim is missing or is not a string
    private static String text(JsonObject json, String name) {
        return json.get(name) instanceof JsonPrimitive value && value.isString()
                ? value.getAsString() : null;
    }

    private static Double number(JsonObject json, String name) {
        return json.get(name) instanceof JsonPrimitive value && value.isNumber()
                ? value.getAsDouble() : null;
    }

    private void refreshKeys() {
        long nowNs = clock.nowNs();
        if (nowNs - refreshedNs >= REFRESH_NS) {
            refreshedNs = nowNs;
            if (keys.refresh()) {
                verified.clear();
            }
        }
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
}
