package kv.plugin.api.v2.http;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.AuthenticateResponse;
import kv.api.pb.etcdserverpb.HashRequest;
import kv.api.service.AuthService;
import kv.api.service.CallContext;
import kv.api.service.CallGate;
import kv.api.service.Reply;
import kv.api.service.Services;
import kv.api.spi.http.HttpExchange;

/// Checks whether a client may use the v2 API. While authentication is enabled in the v3 API, the
/// client must send the name and password of a user with the role `root` (HTTP Basic). Any thread.
///
/// @param gate checks the permissions of callers
/// @param users checks names and passwords
record ClientCheck(CallGate gate, AuthService users) {

    private static final String BASIC = "Basic ";

    /// A request that only root may send. It is only passed to the gate to check the caller's
    /// permission, and never executed.
    private static final HashRequest ROOT_ONLY = HashRequest.getDefaultInstance();

    static ClientCheck of(Services services) {
        return new ClientCheck(services.find(CallGate.class).orElse(CallGate.OPEN),
                services.find(AuthService.class).orElseThrow());
    }

    /// Runs `allowed` or the other action, possibly later and on another thread.
    void check(HttpExchange exchange, Consumer<Client> allowed, Runnable refused) {
        var anonymous = new Call(exchange, exchange.caller(), Optional.empty());
        if (admits(anonymous)) {
            allowed.accept(client(anonymous));
            return;
        }
        Optional<AuthenticateRequest> login =
                exchange.header("Authorization").flatMap(ClientCheck::login);
        if (login.isEmpty()) {
            refused.run();
            return;
        }
        users.authenticate(anonymous, login.get(), new Reply<>() {
            @Override
            public void complete(AuthenticateResponse message) {
                var call = new Call(exchange, anonymous.sender(), Optional.of(message.getToken()));
                Runnable serve = () -> call.loop().execute(() -> allowed.accept(client(call)));
                gate.begin(call, () -> (admits(call) ? serve : refused).run(),
                        refusal -> refused.run());
            }

            @Override
            public void fail(KvException refusal) {
                refused.run();
            }
        });
    }

    private Client client(CallContext call) {
        return new Client(gate, call, () -> admits(call));
    }

    private boolean admits(CallContext call) {
        try {
            gate.admit(call, ROOT_ONLY);
            return true;
        } catch (KvException refusal) {
            return false;
        }
    }

    private static Optional<AuthenticateRequest> login(String header) {
        if (!header.startsWith(BASIC)) {
            return Optional.empty();
        }
        try {
            String[] login = new String(
                    Base64.getDecoder().decode(header.substring(BASIC.length()).strip()),
                    StandardCharsets.UTF_8).split(":", 2);
            return login.length < 2 ? Optional.empty() : Optional.of(AuthenticateRequest
                    .newBuilder().setName(login[0]).setPassword(login[1]).build());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /// The call for which the gate checks the permission.
    ///
    /// @param exchange the client's request
    /// @param sender is cancelled when the client disconnects
    /// @param token the client's token after its login; empty before that
    private record Call(HttpExchange exchange, CallContext sender, Optional<String> token)
            implements CallContext {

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
