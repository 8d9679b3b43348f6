package kv.admin.guard;

import io.javalin.http.Context;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kv.admin.frame.Refusal;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AuthUserGetRequest;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.service.AuthService;
import kv.api.service.ClientCall;
import kv.api.spi.client.ClientSession;
import kv.client.access.AccessReader;
import kv.client.access.Logins;
import kv.client.call.Caller;

/// Finds out who sends a request. Users log in with their name and password of the cluster.
/// Thread-safe.
///
/// While the cluster has no users, everybody on the machine is a guest, as at the client port.
public final class Users {

    private static final Session GUEST = new Session("", "", Login.none());
    private static final Duration TIME_LIMIT = Duration.ofSeconds(10);
    private static final int MAX_NAME = 1_000;

    /// Short, because each page asks whether there are users, also while there is no quorum.
    private static final Duration QUESTION_LIMIT = Duration.ofSeconds(3);

    private final Caller cluster;
    private final AccessReader access;
    private final Sessions sessions =
            new Sessions(System::nanoTime, CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES));
    private final LockOut lockOut = new LockOut(System::nanoTime);
    private final boolean loopback;
    private final boolean unprotected;
    private final boolean guests;
    private final Cookies cookies;
    private volatile boolean hadUsers;

    /// @param loopback whether the console can be reached from this machine only
    /// @param guests whether the cluster may be used without login while it has no users
    /// @param cookies reads and sets the cookie with the session's id
    public Users(ClientSession session, boolean loopback, boolean guests, Cookies cookies) {
        this.cluster = new Caller(session.services(), () -> ClientCall.within(TIME_LIMIT));
        this.access = new AccessReader(
                new Caller(session.services(), () -> ClientCall.within(QUESTION_LIMIT)));
        this.loopback = loopback;
        this.unprotected = guests;
        this.guests = loopback && guests;
        this.cookies = cookies;
    }

    /// Returns the session of a request, or that of a guest.
    ///
    /// @param open whether the request needs no login on loopback addresses
    /// @throws Refusal if a login is necessary
    public Session admit(Context context, boolean open) {
        return find(context).orElseGet(() -> {
            if (guests || loopback && open) {
                return GUEST;
            }
            throw access.enabled() ? new Refusal(401, "Log in first.")
                    : new Refusal(403, closed());
        });
    }

    private String closed() {
        return (loopback ? "The client port accepts only connections with a certificate"
                : "This console can be reached from other machines")
                + ", so it needs users, and the cluster has none. Create the user root and enable"
                + " authentication: kvsh user add root, kvsh auth enable.";
    }

    /// Returns the name of the user who is logged in; empty if nobody is.
    public String name(Context context) {
        return find(context).map(Session::user).orElse("");
    }

    private Optional<Session> find(Context context) {
        return cookies.read(context).flatMap(sessions::find);
    }

    /// Returns the session of a request. Starts one for a guest without a session.
    public Session remember(Context context) {
        Session session = admit(context, false);
        return session.id().isEmpty() ? start(context, "", Login.none()) : session;
    }

    private Session start(Context context, String user, Login login) {
        Session session = sessions.start(user, login);
        cookies.write(context, session.id());
        return session;
    }

    /// Logs a user in. The browser gets a new session, and its previous one ends.
    ///
    /// @throws Refusal if the password is wrong, or there were too many wrong ones
    /// @throws KvException if the cluster does not respond
    public void logIn(Context context, String user, String password) {
        if (user.isEmpty() || user.length() > MAX_NAME) {
            throw Refusal.invalid("The name must have 1 to " + MAX_NAME + " characters.");
        }
        long wait = lockOut.attempt(user, context.ip());
        if (wait > 0) {
            context.header("Retry-After", Long.toString(wait));
            throw new Refusal(429, "Too many wrong passwords. Try again in " + wait + " s.");
        }
        String token = token(user, password, context.ip());
        if (token.equals(password)) {
            requireUser(user, token);
        }
        AuditLog.write(user, context.ip(), "login", "done");
        lockOut.succeed(user, context.ip());
        find(context).ifPresent(sessions::end);
        start(context, user, new Login(token, password));
    }

    /// See [kv.admin.frame.Credentials#renew()].
    public void renewToken(Session session) {
        var caller = new Caller(cluster.services(), () -> ClientCall.within(QUESTION_LIMIT));
        session.login().renew(System.nanoTime(),
                password -> authenticate(caller, session.user(), password));
    }

    private static String authenticate(Caller caller, String user, String password) {
        return caller.ask(AuthService.class, AuthService::authenticate, AuthenticateRequest
                .newBuilder().setName(user).setPassword(password).build()).getToken();
    }

    private String token(String user, String password, String address) {
        try {
            return authenticate(cluster, user, password);
        } catch (KvException refusal) {
            if (refusal.code().equals(Optional.of(ErrorCode.AUTH_FAILED))) {
                AuditLog.write(user, address, "login", "refused: wrong name or password");
                throw new Refusal(401, "The name or the password is wrong."
                        + Logins.hint(refusal, user, password).map(" "::concat).orElse(""));
            }
            if (Logins.isPasswordless(refusal)) {
                AuditLog.write(user, address, "login", "refused: the user has no password");
                throw new Refusal(401, Logins.passwordlessAdvice(user));
            }
            if (refusal.code().equals(Optional.of(ErrorCode.AUTH_NOT_ENABLED))) {
                throw new Refusal(409, guests
                        ? "The cluster has no users, so no login is necessary." : closed());
            }
            throw refusal;
        }
    }

    /// Members accept the token of a plugin also under the plugin's name, but the audit log must
    /// name a user.
    private void requireUser(String user, String token) {
        try {
            new Caller(cluster.services(), () -> ClientCall.within(TIME_LIMIT)
                    .with(Map.of("token", token))).ask(AuthService.class, AuthService::userGet,
                            AuthUserGetRequest.newBuilder().setName(user).build());
        } catch (KvException refusal) {
            throw refusal.code().filter(code -> code == ErrorCode.USER_NOT_FOUND
                    || code == ErrorCode.PERMISSION_DENIED).isPresent()
                    ? new Refusal(401, "Log in with the name of the token's user.") : refusal;
        }
    }

    /// Ends the session of a request.
    public void logOut(Context context) {
        find(context).ifPresent(sessions::end);
        cookies.delete(context);
    }

    /// Whether to offer a login: the cluster has users. Without a quorum its last answer counts,
    /// because the login says what is wrong.
    public boolean mustLogIn() {
        try {
            boolean enabled = access.enabled();
            hadUsers = enabled;
            return enabled;
        } catch (KvException unknown) {
            return hadUsers;
        }
    }

    /// Returns why the console must not start; empty if it may. An address that other machines can
    /// reach needs users. It may start, and admit nobody, while certificates protect the cluster or
    /// the cluster does not respond.
    public Optional<String> objection() {
        try {
            return loopback || !unprotected || access.enabled()
                    ? Optional.empty() : Optional.of(closed());
        } catch (KvException unknown) {
            return Optional.empty();
        }
    }

    /// Whether a session has not ended since [#admit] returned it.
    public boolean lasts(Session session) {
        return session.token().isEmpty() || sessions.find(session.id()).isPresent();
    }
}
