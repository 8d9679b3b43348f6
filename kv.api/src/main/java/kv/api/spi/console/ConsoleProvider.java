package kv.api.spi.console;

import java.net.URI;
import kv.api.spi.plugin.PluginProvider;

/// Starts the browser console. Found through ServiceLoader.
public interface ConsoleProvider extends PluginProvider {

    /// The console's name in the log line `start-up plan`.
    @Override
    String name();

    /// Starts the console.
    ///
    /// @throws java.io.UncheckedIOException if the address cannot be bound or is not allowed; the
    ///     message says why
    Console start(ConsoleOptions options);

    /// A running console.
    interface Console extends AutoCloseable {

        /// The URL of the console, with the actual port.
        URI address();

        @Override
        void close();
    }
}
