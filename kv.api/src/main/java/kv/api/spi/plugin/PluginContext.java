package kv.api.spi.plugin;

import java.util.concurrent.Executor;
import kv.api.service.Services;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;

/// What kvd offers to one plugin. Any thread.
public interface PluginContext {

    /// The value of a setting that [PluginProvider#settings()] declares, or its default.
    <T> T setting(Setting<T> setting);

    /// Writes to kvd's log, at the level that the operator has chosen.
    PluginLog log();

    /// The registry for the plugin's metrics, which appear beside kvd's own. It discards them in an
    /// offline tool, and for the metrics plugin itself.
    MetricRegistry metrics();

    /// An executor for work that may block. Each task gets a virtual thread, with the plugin's
    /// class loader as its context class loader. A failure is logged. kvd does not wait for tasks
    /// when it stops.
    ///
    /// File I/O occupies one of the few carrier threads that all virtual threads share. If many
    /// tasks may hang on a file at once, run them on a platform thread of your own.
    Executor executor();

    /// The member's services. Each call is checked like one of a client, and has the rights of the
    /// caller that its [kv.api.service.CallContext] names. Replies arrive on that context's loop,
    /// which for a [kv.api.service.ClientCall] is a thread of this plugin: never on a thread that
    /// runs consensus or applies entries.
    ///
    /// @throws IllegalStateException if no member is open. Engines, transports and metrics are
    ///     initialized before it is, and tools and proxies have none
    Services services();

    /// The memory for the calls of clients, which all protocols and handlers of the member share.
    ///
    /// @throws IllegalStateException if no member is open
    ClientMemory memory();
}
