package kv.shell;

import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import kv.api.spi.client.ClientOptions;
import kv.api.spi.client.ClientProvider;
import kv.api.spi.client.ClientSession;
import kv.api.spi.client.ClientTls;

/// Finds the client protocol plugin. This is the only class in this module that uses ServiceLoader.
///
/// The plugin's libraries take about as long to initialize as picocli takes to read the command
/// line, so another thread does that meanwhile. Any thread.
final class Clients {

    /// Needs no file, not even the authorities of the system.
    private static final ClientTls NO_FILES =
            new ClientTls(Optional.empty(), Optional.empty(), Optional.empty(), true);

    private final CompletableFuture<ClientProvider> provider;

    /// @param words the arguments and variables, for a guess whether TLS is needed. A wrong guess
    ///     only costs time
    Clients(String words) {
        String scheme = words.contains("https:") || words.contains("cert") ? "https" : "http";
        provider = CompletableFuture.supplyAsync(() -> load(scheme + "://127.0.0.1:1"),
                task -> Thread.ofPlatform().name("kvsh-load").daemon().start(task));
    }

    private static ClientProvider load(String url) {
        ClientProvider found = ServiceLoader.load(ClientProvider.class).findFirst()
                .orElseThrow(() -> new IllegalStateException("no client protocol is installed"));
        // A session dials only for a call, and this one gets none.
        try (ClientSession unused = found.connect(ClientOptions.to(List.of(url)).with(NO_FILES))) {
            unused.services();
        }
        return found;
    }

    /// Waits for the other thread first: two that initialize the same classes can deadlock.
    ClientSession connect(ClientOptions options) {
        return provider.join().connect(options);
    }
}
