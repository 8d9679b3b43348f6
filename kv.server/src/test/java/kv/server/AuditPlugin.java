package kv.server;

import kv.api.spi.audit.AuditProvider;
import kv.api.spi.audit.AuditSink;
import kv.api.spi.plugin.PluginContext;

/// Passes its records to [AuditPluginTest].
public final class AuditPlugin implements AuditProvider {
    @Override
    public String name() {
        return "collector";
    }

    @Override
    public AuditSink create(PluginContext context) {
        return AuditPluginTest.RECORDS::addAll;
    }
}
