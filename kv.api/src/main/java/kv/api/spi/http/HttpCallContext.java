package kv.api.spi.http;

import java.util.Optional;
import java.util.concurrent.Executor;
import kv.api.service.CallContext;
import kv.api.service.ClientCall;

/// Adapts an HTTP request to the [CallContext] that services expect.
///
/// @param cancellation cancelled when the client disconnects
record HttpCallContext(HttpExchange exchange, ClientCall cancellation) implements CallContext {

    static CallContext of(HttpExchange exchange) {
        ClientCall cancellation = ClientCall.unlimited();
        exchange.onClose(cancellation::cancel);
        return new HttpCallContext(exchange, cancellation);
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
        return key.equals("token")
                ? exchange.header("authorization").map(HttpCallContext::withoutScheme)
                : exchange.header(key);
    }

    private static String withoutScheme(String header) {
        String scheme = "Bearer ";
        return header.regionMatches(true, 0, scheme, 0, scheme.length())
                ? header.substring(scheme.length()) : header;
    }

    @Override
    public String peer() {
        return exchange.peer();
    }

    @Override
    public Optional<String> commonName() {
        return exchange.commonName();
    }

    @Override
    public boolean cancelled() {
        return cancellation.cancelled();
    }

    @Override
    public void onCancel(Runnable action) {
        cancellation.onCancel(action);
    }
}
