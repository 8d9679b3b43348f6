package kv.member.service.auth.plugin;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.service.CallContext;
import kv.api.spi.authentication.Credential;
import kv.api.spi.authentication.Identity;
import kv.api.spi.authentication.Verdict;
import kv.member.call.CallerIdentifier;
import kv.member.call.TrackedCall;
import kv.member.loop.Clock;
import kv.member.service.auth.token.Tokens;
import kv.store.auth.Account;
import kv.store.auth.AuthState;

/// Identifies callers by the tokens of plugins, and all others as a member without plugins does.
/// Any thread.
///
/// A caller with a plugin's token acts as its user at the current auth revision, like one with a
/// simple token. So its log entries are ordinary ones, which etcd and members without the plugin
/// apply alike.
public final class PluginCallerIdentifier implements CallerIdentifier {

    private final List<PluginCredentialChecker> plugins;
    private final CallerIdentifier fallback;
    private final Tokens clusterTokens;
    private final Supplier<AuthState> users;
    private final ValidTokenCache validTokens;
    private final TokenStreamMonitor streams;

    /// @param plugins the first one that handles a credential checks it
    /// @param fallback identifies the other callers
    /// @param clusterTokens the cluster's own tokens, which no plugin gets to see while they are
    ///     valid
    /// @param users returns the latest users
    public PluginCallerIdentifier(List<PluginCredentialChecker> plugins, CallerIdentifier fallback,
            Tokens clusterTokens, Supplier<AuthState> users, Clock clock) {
        this.plugins = plugins;
        this.fallback = fallback;
        this.clusterTokens = clusterTokens;
        this.users = users;
        streams = new TokenStreamMonitor(clock, token -> {
            AuthState now = users.get();
            return !now.enabled() || user(token, now).isPresent();
        });
        validTokens = new ValidTokenCache(clock, streams::tokens);
    }

    /// The call's token; empty if it has none, if authentication is off, or if the call is
    /// internal.
    private static Optional<String> token(CallContext call, AuthState now) {
        return now.enabled() && !call.internal() ? CallerIdentifier.token(call) : Optional.empty();
    }

    private Optional<String> user(String token, AuthState now) {
        return validTokens.user(token).filter(user -> now.account(user).isPresent());
    }

    @Override
    public Identity identify(CallContext call) {
        AuthState now = users.get();
        Identity known = TrackedCall.of(call).cachedCaller(now);
        if (known != null) {
            return known;
        }
        return token(call, now).flatMap(token -> user(token, now))
                .map(user -> new Identity(user, now.revision()))
                .orElseGet(() -> fallback.identify(call));
    }

    @Override
    public boolean knowsLogin(CallContext call) {
        Optional<String> token = token(call, users.get());
        return token.filter(validTokens::wasCheckedRecently).flatMap(validTokens::user).isPresent()
                || fallback.knowsLogin(call) && token.flatMap(this::pluginOfToken).isEmpty();
    }

    @Override
    public Optional<CompletableFuture<?>> askPlugin(CallContext call, int requestBytes) {
        return CallerIdentifier.token(call)
                .filter(unused -> fallback.knowsLogin(call))
                .flatMap(token -> pluginOfToken(token)
                        .map(plugin -> validTokens.check(plugin, token, requestBytes)));
    }

    private Optional<PluginCredentialChecker> pluginOfToken(String token) {
        return token.length() > Credential.MAX_BYTES
                || clusterTokens.find(token, Tokens.Accounts.of(users.get())).isPresent()
                ? Optional.empty() : pluginOf(new Credential.Token(token));
    }

    private Optional<PluginCredentialChecker> pluginOf(Credential credential) {
        return plugins.stream().filter(plugin -> plugin.handles(credential)).findFirst();
    }

    @Override
    public Runnable endOnInvalidToken(CallContext call, Consumer<KvException> revoked,
            Runnable ended) {
        // Track a refused token too: it could become valid while the stream is open.
        Optional<String> token = token(call, users.get()).filter(
                text -> validTokens.user(text).isPresent() || pluginOfToken(text).isPresent());
        if (token.isEmpty()) {
            return ended;
        }
        Runnable end = () -> call.loop().execute(
                () -> revoked.accept(new KvException(ErrorCode.INVALID_AUTH_TOKEN)));
        streams.add(token.get(), end);
        return () -> {
            streams.remove(end);
            ended.run();
        };
    }

    @Override
    public Identity memberIdentity() {
        return fallback.memberIdentity();
    }

    /// Finds the plugin that is responsible for a login. No plugin is responsible for `root`, who
    /// can therefore log in whatever a plugin does.
    ///
    /// With a token as its password, a login must name the token's user, or else the plugin: the
    /// names of many users contain a colon, at which clients split `NAME:PASSWORD`.
    public Optional<PluginLogin> login(AuthenticateRequest request) {
        String name = request.getName();
        if (name.equals(Account.ROOT) || request.getNameBytes().size() > Credential.MAX_BYTES
                || request.getPasswordBytes().size() > Credential.MAX_BYTES) {
            return Optional.empty();
        }
        String secret = request.getPassword();
        var password = new Credential.Password(name, secret);
        return pluginOf(new Credential.Token(secret))
                .map(plugin -> new PluginLogin(Optional.of(secret), () -> check(plugin, secret)
                        .thenApply(user -> user.filter(
                                found -> name.equals(found) || name.equals(plugin.name())))))
                .or(() -> pluginOf(password).map(plugin -> new PluginLogin(Optional.empty(),
                        () -> plugin.check(password, 0)
                                .thenApply(verdict -> verdict.map(Verdict.Valid::user)))));
    }

    private CompletableFuture<Optional<String>> check(PluginCredentialChecker plugin,
            String token) {
        Optional<String> known = validTokens.wasCheckedRecently(token)
                ? user(token, users.get()) : Optional.empty();
        return known.isPresent()
                ? CompletableFuture.completedFuture(known) : validTokens.check(plugin, token, 0);
    }
}
