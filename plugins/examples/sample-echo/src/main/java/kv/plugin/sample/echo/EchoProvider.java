package kv.plugin.sample.echo;

import kv.api.spi.http.HttpHandler;
import kv.api.spi.http.HttpHandlerProvider;
import kv.api.spi.plugin.PluginContext;

/// Creates the handler. `ServiceLoader` needs a public class with a public constructor without
/// parameters. Each server creates its own instance.
public final class EchoProvider implements HttpHandlerProvider {

    /// Called by `ServiceLoader`.
    public EchoProvider() {
        // nothing to set up, because the provider has no state
    }

    @Override
    public String name() {
        return "sample-echo";
    }

    /// This handler does not use the services of the member. A handler that reads keys would get
    /// `KvService` from `context.services()` here.
    @Override
    public HttpHandler create(PluginContext context) {
        return new EchoHandler(context.metrics());
    }
}
