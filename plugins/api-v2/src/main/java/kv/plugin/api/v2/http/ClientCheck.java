package kv.plugin.api.v2.http;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.AuthenticateResponse;
import kv.api.pb.etcdserverpb.HashRequest;
import kv.api.service.AuthService;
import kv.api.service.CallContext;
import kv.api.service.CallGate;
import kv.api.service.Reply;
import kv.api.service.Services;
import kv.api.spi.http.BasicLogin;
import kv.api.spi.http.HttpExchange;
import kv.plugin.api.v2.member.MemberAccess;

/// Checks whether a client may use the v2 API. While authentication is enabled in the v3 API, the
/// client must send the name and password of a user with the role `root` (HTTP Basic). Any thread.
///
/// @param gate checks the permissions of callers
/// @param users checks names and passwords
/// @param member knows the names of the users
record ClientCheck(CallGate gate, AuthService users, MemberAccess member) {

    /// A request that only root may send. It is only passed to the gate to check the caller's
    /// permission, and never executed.
    static final HashRequest ROOT_ONLY = HashRequest.getDefaultInstance();

    static ClientCheck of(Services services, MemberAccess member) {
        return new ClientCheck(services.find(CallGate.class).orElse(CallGate.OPEN),
                services.find(AuthService.class).orElseThrow(), member);
    }

    /// The receivers of a check's result. One is called, possibly later, on the request's event
    /// loop.
    record Result(Consumer<GatedClient> allowed, BiConsumer<GatedClient, KvException> refused) {
    }

    void check(HttpExchange exchange, Result result) {
        var anonymous = new Call(exchange, exchange.caller(), Optional.empty());
        Optional<BasicLogin> login = BasicLogin.of(exchange);
        if (login.isEmpty() || refusal(anonymous).isEmpty()) {
            decide(anonymous, result);
        } else if (login.get().ambiguous()) {
            Consumer<Predicate<String>> logIn = isUser -> anonymous.loop().execute(
                    () -> logIn(anonymous, login.get().readings(isUser), result));
            member.users(list -> logIn.accept(list.getUsersList()::contains),
                    _ -> logIn.accept(_ -> false));
        } else {
            logIn(anonymous, login.get().readings(_ -> false), result);
        }
    }

    /// Tries the logins until one succeeds.
    private void logIn(Call anonymous, List<AuthenticateRequest> tries, Result result) {
        Consumer<KvException> refuse = why -> result.refused().accept(client(anonymous), why);
        var reply = new Reply<AuthenticateResponse>() {
            @Override
            public void complete(AuthenticateResponse login) {
                Call call = anonymous.with(login.getToken());
                call.loop().execute(() -> gate.begin(call, () -> decide(call, result), refuse));
            }

            @Override
            public void fail(KvException refusal) {
                anonymous.loop().execute(tries.size() == 1 ? () -> refuse.accept(refusal)
                        : () -> logIn(anonymous, tries.subList(1, tries.size()), result));
            }
        };
        try {
            users.authenticate(anonymous, tries.getFirst(), reply);
        } catch (KvException refusal) {
            reply.fail(refusal);
        }
    }

    private void decide(CallContext call, Result result) {
        refusal(call).ifPresentOrElse(refusal -> result.refused().accept(client(call), refusal),
                () -> result.allowed().accept(client(call)));
    }

    private GatedClient client(CallContext call) {
        return new GatedClient(gate, call, () -> refusal(call).isEmpty());
    }

    private Optional<KvException> refusal(CallContext call) {
        try {
            gate.admit(call, ROOT_ONLY);
            return Optional.empty();
        } catch (KvException refusal) {
            return Optional.of(refusal);
        }
    }

    /// The call for which the gate checks the permission.
    ///
    /// @param exchange the client's request
    /// @param sender is cancelled when the client disconnects
    /// @param token the client's token after its login; empty before that
    private record Call(HttpExchange exchange, CallContext sender, Optional<String> token)
            implements CallContext {

        Call with(String login) {
            return new Call(exchange, sender, Optional.of(login));
        }

        @Override
        public Executor loop() {
            return exchange.loop();
        }

        @Override
        public long deadlineNs() {
            return Long.MAX_VALUE;
        }

        @Override
        public Optional<String> metadata(String key) {
            return key.equals("token") ? token
                    : key.equals("x-forwarded-for") ? exchange.header(key) : Optional.empty();
        }

        @Override
        public String peer() {
            return exchange.peer();
        }

        @Override
        public boolean cancelled() {
            return sender.cancelled();
        }

        @Override
        public void onCancel(Runnable action) {
            sender.onCancel(action);
        }
    }
}
