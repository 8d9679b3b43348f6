package kv.server.plugin;

import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import kv.api.method.Dispatcher;
import kv.api.service.Services;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.plugin.PluginContext;
import kv.api.spi.plugin.PluginLog;
import kv.api.spi.plugin.Setting;
import kv.member.log.Log;

/// The [PluginContext] that the server gives to one plugin. Its threads end when they have no work,
/// so it needs no closing. Any thread.
final class ServerPluginContext implements PluginContext {

    private final PluginSettings settings;
    private final PluginFacilities facilities;
    private final boolean countsAsClient;
    private final Log log;
    private final ThreadFactory threads;
    private Services sourceServices;
    private Services services;

    /// @param loader the context class loader of the plugin's threads
    /// @param countsAsClient whether the plugin's calls count as client requests
    ServerPluginContext(PluginSettings settings, PluginFacilities facilities, ClassLoader loader,
            boolean countsAsClient) {
        this.settings = settings;
        this.facilities = facilities;
        this.countsAsClient = countsAsClient;
        log = Log.named("kv.plugin." + settings.pluginName());
        ThreadFactory virtual = Thread.ofVirtual().name("kvd-plugin-" + settings.pluginName())
                .uncaughtExceptionHandler((thread, failure) -> log.failure(
                        "a task of the plugin " + settings.pluginName() + " has failed", failure))
                .factory();
        threads = task -> {
            Thread thread = virtual.newThread(task);
            thread.setContextClassLoader(loader);
            return thread;
        };
    }

    @Override
    public <T> T setting(Setting<T> setting) {
        return settings.value(setting);
    }

    @Override
    public PluginLog log() {
        return log.forPlugin(settings.pluginName());
    }

    @Override
    public MetricRegistry metrics() {
        return facilities.metrics();
    }

    @Override
    public Executor executor() {
        return task -> threads.newThread(task).start();
    }

    @Override
    public synchronized Services services() {
        Services current = facilities.services(countsAsClient);
        if (current != sourceServices) {
            sourceServices = current;
            services = Dispatcher.withLoop(current, threads);
        }
        return services;
    }

    @Override
    public ClientMemory memory() {
        return facilities.memory();
    }
}
