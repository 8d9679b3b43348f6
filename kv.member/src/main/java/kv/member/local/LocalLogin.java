package kv.member.local;

import com.google.protobuf.ByteString;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.service.CallContext;
import kv.api.service.CallGate;
import kv.api.spi.authentication.Identity;
import kv.api.spi.http.HttpExchange;
import kv.member.auth.AccessGate;
import kv.member.auth.Logins;
import kv.member.command.Callers;
import kv.member.log.Log;
import kv.member.service.ServiceContext;
import kv.store.auth.AccessCheck;

/// Identifies the sender of a [LocalCall] by a token or a certificate, as for etcd's API, or by a
/// password (HTTP Basic), because nobody gets a token without a quorum. Any thread.
///
/// @param logins checks passwords
/// @param limit bounds the wrong ones
public record LocalLogin(ServiceContext context, Logins logins, PasswordLimit limit)
        implements LocalCalls.Access {
    private static final Log LOG = Log.of(LocalLogin.class);
    private static final String BASIC = "Basic ";
    /// Proxies and browsers add these headers. Their certificate is not that of the sender, who may
    /// be any client of the proxy, or any page in the browser.
    private static final List<String> RELAYED = List.of("x-forwarded-for", "forwarded", "origin");

    /// Decides whether a password is checked, which takes long.
    @FunctionalInterface
    public interface PasswordLimit {
        /// @param peer host and port of the sender
        /// @return to be run if the password is right
        /// @throws KvException if the sender has had too many wrong ones
        Runnable admitPassword(String peer);
    }

    @Override
    public CompletableFuture<Identity> identify(HttpExchange exchange) {
        Optional<String> basic = exchange.header("authorization")
                .filter(header -> header.regionMatches(true, 0, BASIC, 0, BASIC.length()));
        if (basic.isPresent() && context.view().get().users().enabled()) {
            AuthenticateRequest login = decode(basic.get().substring(BASIC.length()).strip());
            Runnable right = limit.admitPassword(exchange.peer());
            return logins.checkLocally(login).thenApply(user -> {
                if (user.isEmpty()) {
                    LOG.warn("invalid authentication was requested",
                            "user", login.getName(), "remote", exchange.peer());
                    throw new KvException(ErrorCode.AUTH_FAILED);
                }
                right.run();
                return new Identity(user.get(), context.view().get().users().revision());
            });
        }
        CallContext call = exchange.caller();
        if (Callers.token(call).isEmpty()
                && RELAYED.stream().anyMatch(name -> exchange.header(name).isPresent())) {
            return CompletableFuture.completedFuture(Identity.NONE);
        }
        var caller = new CompletableFuture<Identity>();
        new AccessGate(CallGate.OPEN, context).begin(call,
                () -> caller.complete(context.callers().of(call)), caller::completeExceptionally);
        return caller;
    }

    private static AuthenticateRequest decode(String base64) {
        try {
            String[] parts =
                    ByteString.copyFrom(Base64.getDecoder().decode(base64)).toStringUtf8()
                            .split(":", 2);
            return AuthenticateRequest.newBuilder()
                    .setName(parts[0]).setPassword(parts.length > 1 ? parts[1] : "").build();
        } catch (IllegalArgumentException notBase64) {
            throw new KvException(ErrorCode.AUTH_FAILED);
        }
    }

    @Override
    public void require(LocalCall.Rights rights, Identity caller) {
        AccessCheck access = context.view().get().access(caller);
        switch (rights) {
            case ROOT -> access.root();
            case USER -> access.identified();
        }
    }
}
