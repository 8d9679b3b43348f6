package kv.api.spi.audit;

import kv.api.spi.plugin.PluginContext;
import kv.api.spi.plugin.PluginProvider;

/// An audit plugin. A member uses every installed audit plugin whose required settings are given.
public interface AuditProvider extends PluginProvider {

    /// Creates the sink. Called once, before the member starts. It should not wait for another
    /// server. An exception aborts the member's start.
    AuditSink create(PluginContext context);
}
