package kv.member.service.auth;

import com.google.protobuf.MessageLite;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.service.CallContext;
import kv.api.spi.authentication.Identity;
import kv.api.spi.http.BasicLogin;
import kv.api.spi.http.HttpExchange;
import kv.member.call.CallAuthorizer;
import kv.member.call.CallerIdentifier;
import kv.member.call.limit.ClientLimits;
import kv.member.call.local.LocalCall;
import kv.member.call.local.LocalCallHandler;
import kv.member.call.traffic.TrafficSource;
import kv.member.log.Log;
import kv.store.auth.AccessCheck;
import kv.store.auth.AuthState;

/// Identifies the sender of a [LocalCall] by a token or a certificate, as for etcd's API, or by a
/// password (HTTP Basic), because nobody gets a token without a quorum. Any thread.
///
/// @param logins checks passwords
/// @param limits bound the rate of wrong passwords, and of the calls of users
public record LocalLogin(CallAuthorizer access, Logins logins, ClientLimits limits)
        implements LocalCallHandler.CallerChecks {
    private static final Log LOG = Log.of(LocalLogin.class);
    /// Headers that mark a request from a proxy or a browser. The connection's certificate then
    /// does not identify the sender, who may be any client of the proxy, or any page in the
    /// browser.
    private static final List<String> RELAY_HEADERS =
            List.of("x-forwarded-for", "forwarded", "origin");

    private record LimitedHttpCall(HttpExchange exchange, String user)
            implements ClientLimits.LimitedCall {
        @Override
        public String address() {
            return TrafficSource.host(peer());
        }

        @Override
        public String peer() {
            return exchange.peer();
        }

        @Override
        public String method() {
            return exchange.path();
        }

        @Override
        public MessageLite request() {
            return null;
        }
    }

    @Override
    public CompletableFuture<Identity> identify(HttpExchange exchange) {
        Optional<BasicLogin> basic = BasicLogin.of(exchange);
        if (basic.isPresent() && users().enabled()) {
            return identifyByPassword(
                    basic.get().readings(name -> users().account(name).isPresent()),
                    exchange.peer(), exchange.caller());
        }
        CallContext call = exchange.caller();
        if (CallerIdentifier.token(call).isEmpty()
                && RELAY_HEADERS.stream().anyMatch(name -> exchange.header(name).isPresent())) {
            return CompletableFuture.completedFuture(Identity.NONE);
        }
        var caller = new CompletableFuture<Identity>();
        access.awaitLogin(call, null, () -> caller.complete(access.callers().identify(call)),
                caller::completeExceptionally);
        return caller;
    }

    private AuthState users() {
        return access.view().get().users();
    }

    private CompletableFuture<Identity> identifyByPassword(List<AuthenticateRequest> tries,
            String peer, CallContext call) {
        Runnable right = limits.admitPassword(peer);
        CompletableFuture<Optional<String>> found =
                CompletableFuture.completedFuture(Optional.empty());
        for (AuthenticateRequest login : tries) {
            found = found.exceptionally(e -> Optional.empty()).thenCompose(user -> user.isPresent()
                    ? CompletableFuture.completedFuture(user) : logins.checkLocally(call, login));
        }
        return found.thenApply(user -> {
            if (user.isEmpty()) {
                LOG.warn("invalid authentication was requested",
                        "user", tries.getLast().getName(), "remote", peer);
                throw new KvException(ErrorCode.AUTH_FAILED);
            }
            right.run();
            return new Identity(user.get(), users().revision());
        });
    }

    @Override
    public void admit(HttpExchange exchange, Identity user) {
        limits.admit(new LimitedHttpCall(exchange, user.user()));
    }

    @Override
    public void onResponse(HttpExchange exchange, Identity user, int bytes) {
        limits.onResponse(new LimitedHttpCall(exchange, user.user()), bytes);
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
