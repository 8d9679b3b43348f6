package kv.api.spi.audit;

import kv.api.spi.plugin.PluginContext;
import kv.api.spi.plugin.PluginProvider;

/// An audit plugin. A member uses all that are present and have their required settings.
public interface AuditProvider extends PluginProvider {

    /// Called once, before the member starts. It should not wait for another server. An exception
    /// ends the start.
    AuditSink create(PluginContext context);
}
