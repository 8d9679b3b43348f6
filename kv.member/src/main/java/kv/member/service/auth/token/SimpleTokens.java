package kv.member.service.auth.token;

import com.google.protobuf.ByteString;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import kv.api.spi.authentication.Identity;
import kv.member.loop.Clock;

/// Random tokens such as `gduttGdzlCWkQzho.42`: 16 letters and a log index. That is the index
/// before the login's entry, or in etcd 3.4 and earlier versions of kvd its own; both are accepted.
/// Every member stores them, in memory only, so a restart invalidates them.
///
/// A token expires when it has not been used on this member for `--auth-token-ttl`. [#find] takes
/// no lock. Only kvd-apply removes expired tokens, when it adds a new one: the queue contains each
/// token once, ordered by the earliest time at which it can expire; a token that has been used
/// since is queued again with its new time.
///
/// Beyond [#MAX_TOKENS] (about 30 MB) the oldest tokens are removed. Their clients get "invalid
/// auth token" and log in again.
public final class SimpleTokens implements Tokens {

    static final int MAX_TOKENS = 200_000;

    private static final int LETTERS = 16;
    private static final String ALPHABET =
            "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";

    private final long ttlNs;
    private final Clock clock;
    private final RandomGenerator random;
    private final long restoredIndex;
    private final Map<String, Login> logins = new ConcurrentHashMap<>();
    private final ArrayDeque<Login> byExpiry = new ArrayDeque<>();

    /// @param ttlNs lifetime of an unused token in nanoseconds
    /// @param random creates the tokens; must be unpredictable
    /// @param restoredIndex index of the last log entry found at start. Entries up to it are
    ///         applied again, but do not make their tokens valid again
    public SimpleTokens(long ttlNs, Clock clock, RandomGenerator random, long restoredIndex) {
        this.ttlNs = ttlNs;
        this.clock = clock;
        this.random = random;
        this.restoredIndex = restoredIndex;
    }

    @Override
    public String newPrefix() {
        StringBuilder letters = new StringBuilder(LETTERS);
        for (int i = 0; i < LETTERS; i++) {
            letters.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
        }
        return letters.toString();
    }

    @Override
    public void issue(String prefix, long index, String user) {
        if (index <= restoredIndex) {
            return;
        }
        long nowNs = clock.nowNs();
        Login login = new Login(prefix + "." + (index - 1), user, nowNs + ttlNs);
        logins.put(login.token, login);
        byExpiry.add(login);
        removeExpired(nowNs);
        while (logins.size() > MAX_TOKENS) {
            logins.remove(byExpiry.remove().token);
        }
    }

    private void removeExpired(long nowNs) {
        while (!byExpiry.isEmpty() && byExpiry.peek().queuedNs - nowNs <= 0) {
            Login login = byExpiry.remove();
            if (login.expiresNs - nowNs <= 0) {
                logins.remove(login.token);
            } else {
                login.queuedNs = login.expiresNs;
                byExpiry.add(login);
            }
        }
    }

    @Override
    public String text(String prefix, long index, Identity user, ByteString passwordHash) {
        return prefix + "." + index;
    }

    @Override
    public Optional<Identity> find(String token, Accounts accounts) {
        Login login = login(token);
        long nowNs = clock.nowNs();
        if (login == null || login.expiresNs - nowNs <= 0) {
            return Optional.empty();
        }
        login.expiresNs = nowNs + ttlNs;
        return Optional.of(new Identity(login.user, accounts.revision()));
    }

    private Login login(String token) {
        Login login = logins.get(token);
        return login != null ? login
                : logins.get(token.substring(0, token.indexOf('.') + 1) + (number(token) - 1));
    }

    @Override
    public long madeBy(String token) {
        long number = number(token);
        return number == 0 || login(token) != null ? number : number + 1;
    }

    private static long number(String token) {
        try {
            return Long.parseLong(token, token.indexOf('.') + 1, token.length(), 10);
        } catch (NumberFormatException notOurs) {
            return 0;
        }
    }

    @Override
    public void forget(String user, long authRevision) {
        if (logins.values().removeIf(login -> login.user.equals(user))) {
            byExpiry.removeIf(login -> login.user.equals(user));
        }
    }

    @Override
    public void forgetAll() {
        logins.clear();
        byExpiry.clear();
    }

    private static final class Login {

        private final String token;
        private final String user;
        private volatile long expiresNs;
        /// The expiry time that determines the login's position in the queue. Confined to
        /// kvd-apply.
        private long queuedNs;

        Login(String token, String user, long expiresNs) {
            this.token = token;
            this.user = user;
            this.expiresNs = expiresNs;
            queuedNs = expiresNs;
        }
    }
}
