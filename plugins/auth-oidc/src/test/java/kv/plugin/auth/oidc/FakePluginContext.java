package kv.plugin.auth.oidc;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import kv.api.service.Services;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.plugin.PluginContext;
import kv.api.spi.plugin.PluginLog;
import kv.api.spi.plugin.Setting;

/// A plugin context with given settings, whose executor runs tasks at once.
record FakePluginContext(Map<String, String> texts) implements PluginContext {

    @Override
    public <T> T setting(Setting<T> setting) {
        return setting.parser().apply(Optional.ofNullable(texts.get(setting.key()))
                .or(setting::defaultText).orElseThrow());
    }

    @Override
    public PluginLog log() {
        return (_, _, _) -> { };
    }

    @Override
    public MetricRegistry metrics() {
        return MetricRegistry.none();
    }

    @Override
    public Executor executor() {
        return Runnable::run;
    }

    @Override
    public Services services() {
        throw new IllegalStateException("no member is open");
    }

    @Override
    public ClientMemory memory() {
        throw new IllegalStateException("no member is open");
    }
}
