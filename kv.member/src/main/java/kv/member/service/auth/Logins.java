package kv.member.service.auth;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.AuthenticateResponse;
import kv.api.pb.etcdserverpb.InternalAuthenticateRequest;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.service.CallContext;
import kv.api.service.Reply;
import kv.member.call.TrackedCall;
import kv.member.call.traffic.CallStage;
import kv.member.consensus.command.PendingProposal;
import kv.member.log.Log;
import kv.member.service.ReadLane;
import kv.member.service.ServiceContext;
import kv.member.service.auth.plugin.PluginCallerIdentifier;
import kv.member.service.auth.plugin.PluginLogin;
import kv.member.service.auth.token.Login;
import kv.member.service.auth.token.Tokens;
import kv.store.auth.Account;
import kv.store.auth.AuthState;

/// Logs clients in. Any thread.
///
/// 1. Wait until this member has the latest users, as for a linearizable read.
/// 2. Check the password on another thread.
/// 3. Propose the login, so that every member learns the token. The password is not sent.
/// 4. If users or roles have changed since step 2, start again, because the password may have
///    changed.
/// 5. Respond with the token.
///
/// If a plugin is responsible for the login, it does step 2. If the password is a token of that
/// plugin, nothing is proposed and the response is that token: it is valid at every member with
/// the plugin, and for no longer than its issuer says.
public final class Logins {

    private static final Log LOG = Log.of(Logins.class);

    private final ServiceContext context;
    private final Passwords passwords;
    private final Tokens tokens;
    private final Optional<PluginCallerIdentifier> plugins;

    /// @param passwords verifies passwords
    /// @param tokens creates the clients' tokens
    public Logins(ServiceContext context, Passwords passwords, Tokens tokens) {
        this.context = context;
        this.passwords = passwords;
        this.tokens = tokens;
        plugins = context.callers() instanceof PluginCallerIdentifier callers
                ? Optional.of(callers) : Optional.empty();
    }

    void logIn(CallContext call, AuthenticateRequest request, Reply<AuthenticateResponse> reply) {
        CallContext unnamed = TrackedCall.of(call).anonymize();
        Credentials credentials = Credentials.of(request);
        Optional<PluginLogin> login = plugins.flatMap(callers -> callers.login(request));
        context.reads().linearizable(call, () -> login.ifPresentOrElse(
                found -> askPlugin(unnamed, credentials.name(), found, reply),
                () -> checkPassword(unnamed, credentials, reply)), reply::fail);
    }

    /// Checks a password against this member's own state, and issues no token. So it needs no
    /// quorum, but may not know the newest password.
    ///
    /// @return the user; empty if the password is wrong. Fails if too many logins wait, or if the
    ///     client has left
    /// @throws KvException if the user has no password
    public CompletableFuture<Optional<String>> checkLocally(
            CallContext call, AuthenticateRequest request) {
        Optional<PluginLogin> login = plugins.flatMap(callers -> callers.login(request));
        if (login.isPresent()) {
            return login.get().check().get();
        }
        Credentials given = Credentials.of(request);
        var user = new CompletableFuture<Optional<String>>();
        passwords.check(given.password(),
                account(context.view().get().users(), given.name()).passwordHash(),
                task -> context.pool().run(
                        call, ReadLane.PASSWORD, task, user::completeExceptionally),
                right -> user.complete(Optional.of(given.name()).filter(unused -> right)));
        return user;
    }

    private void askPlugin(
            CallContext call, String name, PluginLogin login, Reply<AuthenticateResponse> reply) {
        if (!context.view().get().users().enabled()) {
            reply.fail(new KvException(ErrorCode.AUTH_NOT_ENABLED));
            return;
        }
        login.check().get().whenCompleteAsync((user, failure) -> {
            if (failure != null) {
                reply.fail((KvException) (failure instanceof CompletionException
                        ? failure.getCause() : failure));
            } else if (user.isEmpty()) {
                refuse(name, reply, new KvException(ErrorCode.AUTH_FAILED));
            } else if (login.token().isPresent()) {
                reply.complete(AuthenticateResponse.newBuilder()
                        .setHeader(context.header()).setToken(login.token().get()).build());
            } else {
                proposeChecked(call, user.get(), reply);
            }
        }, call.loop());
    }

    /// Logs in a user whose password a plugin has checked. The user must have a password in the
    /// cluster too, because every member refuses the entry otherwise.
    private void proposeChecked(CallContext call, String user, Reply<AuthenticateResponse> reply) {
        AuthState users = context.view().get().users();
        try {
            account(users, user);
            propose(call, user, reply, users, () -> proposeChecked(call, user, reply));
        } catch (KvException refusal) {
            refuse(user, reply, refusal);
        }
    }

    private void checkPassword(
            CallContext call, Credentials credentials, Reply<AuthenticateResponse> reply) {
        AuthState users = context.view().get().users();
        TrackedCall.of(call).stages().enter(CallStage.WAITING);
        try {
            passwords.check(credentials.password(),
                    account(users, credentials.name()).passwordHash(),
                    task -> context.pool().run(call, ReadLane.PASSWORD, task, reply::fail),
                    right -> call.loop().execute(() -> {
                        if (right) {
                            propose(call, credentials.name(), reply, users,
                                    () -> checkPassword(call, credentials, reply));
                        } else {
                            LOG.info("invalid password", "user-name", credentials.name());
                            refuse(credentials.name(), reply,
                                    new KvException(ErrorCode.AUTH_FAILED));
                        }
                    }));
        } catch (KvException refusal) {
            refuse(credentials.name(), reply, refusal);
        }
    }

    private static Account account(AuthState users, String name) {
        if (!users.enabled()) {
            throw new KvException(ErrorCode.AUTH_NOT_ENABLED);
        }
        Account account = users.account(name)
                .orElseThrow(() -> new KvException(ErrorCode.AUTH_FAILED));
        if (account.withoutPassword()) {
            throw Account.passwordNotUsed();
        }
        return account;
    }

    private static void refuse(
            String name, Reply<AuthenticateResponse> reply, KvException refusal) {
        if (refusal.code().filter(ErrorCode.AUTH_NOT_ENABLED::equals).isEmpty()) {
            LOG.warn("invalid authentication was requested",
                    "user", name, "error", refusal);
        }
        reply.fail(refusal);
    }

    /// @param again runs instead of the response if users or roles have changed since `checked`
    private void propose(CallContext call, String name, Reply<AuthenticateResponse> reply,
            AuthState checked, Runnable again) {
        InternalAuthenticateRequest login = InternalAuthenticateRequest.newBuilder()
                .setName(name).setSimpleToken(tokens.newPrefix()).build();
        try {
            context.proposer().propose(call, InternalRaftRequest.newBuilder()
                    .setAuthenticate(login), new PendingProposal.Waiter() {
                        @Override
                        public void applied(Object result) {
                            Login applied = (Login) result;
                            if (applied.user().authRevision() == checked.revision()) {
                                answer(applied, account(checked, name), reply);
                            } else {
                                again.run();
                            }
                        }

                        @Override
                        public void refused(KvException refusal) {
                            reply.fail(refusal);
                        }
                    });
        } catch (KvException refusal) {
            reply.fail(refusal);
        }
    }

    private void answer(Login login, Account account, Reply<AuthenticateResponse> reply) {
        context.pool().run(() -> reply.complete(AuthenticateResponse.newBuilder()
                .setHeader(context.header())
                .setToken(tokens.text(login.prefix(), login.index(), login.user(),
                        account.passwordHash())).build()),
                reply::fail);
    }
}
