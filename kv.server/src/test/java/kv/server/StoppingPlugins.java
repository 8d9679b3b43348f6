package kv.server;

import java.util.Map;
import java.util.Set;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.http.HttpHandlerProvider;
import kv.api.spi.plugin.PluginContext;

/// Two handlers of the client port. The second is initialized only after the server has stopped.
public final class StoppingPlugins {

    private StoppingPlugins() {
    }

    /// A plugin that stops the server while its handler is being created.
    public static final class First extends Second {

        @Override
        public String name() {
            return "first";
        }

        @Override
        public HttpHandler create(PluginContext context) {
            PluginStopTest.STOP.get().run();
            return super.create(context);
        }
    }

    /// A plugin that records when it is initialized and closed.
    public static class Second implements HttpHandlerProvider, AutoCloseable {

        @Override
        public String name() {
            return "second";
        }

        @Override
        public void initialize(PluginContext context) {
            PluginStopTest.EVENTS.add("initialize " + name());
        }

        @Override
        public HttpHandler create(PluginContext context) {
            return new Empty(Set.of("/" + name()));
        }

        @Override
        public void close() {
            PluginStopTest.EVENTS.add("close " + name());
        }
    }

    private record Empty(Set<String> prefixes) implements HttpHandler {

        @Override
        public void handle(HttpExchange exchange) {
            exchange.respond(204, Map.of(), new byte[0]);
        }
    }
}
