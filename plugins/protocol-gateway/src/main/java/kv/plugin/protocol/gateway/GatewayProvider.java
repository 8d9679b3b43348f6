package kv.plugin.protocol.gateway;

import java.util.Optional;
import kv.api.method.Dispatcher;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.http.HttpHandlerProvider;
import kv.api.spi.plugin.PluginContext;

/// Adds the gateway to the client port. Stateless.
public final class GatewayProvider implements HttpHandlerProvider {

    @Override
    public String name() {
        return "json-gateway";
    }

    @Override
    public Optional<String> enabledBy() {
        return Optional.of("enable-grpc-gateway");
    }

    @Override
    public HttpHandler create(PluginContext context) {
        return new Gateway(new Dispatcher(context.services()), context.memory(), context.metrics());
    }
}
