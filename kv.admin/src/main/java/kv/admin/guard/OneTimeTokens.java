package kv.admin.guard;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/// Tokens for changes that cannot be undone. Each is valid once, for two minutes, in one session
/// and for one request. So neither another site nor a repeated request can cause such a change.
/// Thread-safe.
public final class OneTimeTokens {

    private static final long VALID_NS = Duration.ofMinutes(2).toNanos();
    private static final int MOST = 1000;

    private final LongSupplier clockNs;
    private final Secrets secrets = new Secrets();
    private final Map<String, Purpose> issued = new LinkedHashMap<>();

    /// @param request a hash, because requests may be large
    private record Purpose(String session, String request, String typed, long issuedNs) {
    }

    /// @param clockNs a clock like [System#nanoTime()]
    public OneTimeTokens(LongSupplier clockNs) {
        this.clockNs = clockNs;
    }

    /// Issues a token.
    ///
    /// @param request the path and the content of the request
    /// @param typed what the user types to confirm it
    public synchronized String issue(Session session, String request, String typed) {
        if (issued.size() >= MOST) {
            issued.remove(issued.keySet().iterator().next());
        }
        String token = secrets.next();
        issued.put(token,
                new Purpose(session.id(), Secrets.hash(request), typed, clockNs.getAsLong()));
        return token;
    }

    /// Uses a token. It is invalid afterwards in any case.
    ///
    /// @param token the token; may be null
    /// @return what the user has typed; empty if the token is not valid for this request
    public synchronized Optional<String> redeem(String token, Session session, String request) {
        return Optional.ofNullable(issued.remove(token))
                .filter(purpose -> purpose.session().equals(session.id())
                        && purpose.request().equals(Secrets.hash(request))
                        && clockNs.getAsLong() - purpose.issuedNs() <= VALID_NS)
                .map(Purpose::typed);
    }
}
