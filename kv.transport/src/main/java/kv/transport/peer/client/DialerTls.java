package kv.transport.peer.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import kv.net.FileThreads;
import kv.transport.tls.TlsContext;

/// The TLS context of a dialer. Its supplier may read files at its first call, so that call runs on
/// a file thread, not on the event loop that dials. Any thread.
final class DialerTls {

    private final Supplier<TlsContext> supplier;
    private final Executor fileExecutor = FileThreads.serial("kvd-files");
    private CompletableFuture<?> loaded;

    DialerTls(Supplier<TlsContext> supplier) {
        this.supplier = supplier;
    }

    /// Completes when [#get] may be called. After a failure, the next call tries again.
    synchronized CompletableFuture<?> loaded() {
        if (loaded == null || loaded.isCompletedExceptionally()) {
            loaded = CompletableFuture.supplyAsync(supplier, fileExecutor);
        }
        return loaded;
    }

    TlsContext get() {
        return supplier.get();
    }
}
