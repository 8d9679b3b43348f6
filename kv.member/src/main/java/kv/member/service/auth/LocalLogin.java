package kv.member.service.auth;

import com.google.protobuf.ByteString;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.service.CallContext;
import kv.api.spi.authentication.Identity;
import kv.api.spi.http.HttpExchange;
import kv.member.call.Access;
import kv.member.call.Callers;
import kv.member.call.limit.ClientLimits;
import kv.member.call.local.LocalCall;
import kv.member.call.local.LocalCalls;
import kv.member.log.Log;
import kv.store.auth.AccessCheck;

/// Identifies the sender of a [LocalCall] by a token or a certificate, as for etcd's API, or by a
/// password (HTTP Basic), because nobody gets a token without a quorum. Any thread.
///
/// @param logins checks passwords
/// @param limits bound the wrong ones
public record LocalLogin(Access access, Logins logins, ClientLimits limits)
        implements LocalCalls.Access {
    private static final Log LOG = Log.of(LocalLogin.class);
    private static final String BASIC = "Basic ";
    /// Proxies and browsers add these headers. Their certificate is not that of the sender, who may
    /// be any client of the proxy, or any page in the browser.
    private static final List<String> RELAYED = List.of("x-forwarded-for", "forwarded", "origin");

    @Override
    public CompletableFuture<Identity> identify(HttpExchange exchange) {
        Optional<String> basic = exchange.header("authorization")
                .filter(header -> header.regionMatches(true, 0, BASIC, 0, BASIC.length()));
        if (basic.isPresent() && access.view().get().users().enabled()) {
            AuthenticateRequest login = decode(basic.get().substring(BASIC.length()).strip());
            Runnable right = limits.admitPassword(exchange.peer());
            return logins.checkLocally(login).thenApply(user -> {
                if (user.isEmpty()) {
                    LOG.warn("invalid authentication was requested",
                            "user", login.getName(), "remote", exchange.peer());
                    throw new KvException(ErrorCode.AUTH_FAILED);
                }
                right.run();
                return new Identity(user.get(), access.view().get().users().revision());
            });
        }
        CallContext call = exchange.caller();
        if (Callers.token(call).isEmpty()
                && RELAYED.stream().anyMatch(name -> exchange.header(name).isPresent())) {
            return CompletableFuture.completedFuture(Identity.NONE);
        }
        var caller = new CompletableFuture<Identity>();
        access.awaitLogin(call, null,
                () -> caller.complete(access.callers().of(call)), caller::completeExceptionally);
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
        AccessCheck check = access.view().get().access(caller);
        switch (rights) {
            case ROOT -> check.root();
            case USER -> check.identified();
        }
    }
}
