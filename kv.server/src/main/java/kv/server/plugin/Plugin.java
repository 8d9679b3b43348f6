package kv.server.plugin;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kv.api.spi.http.HttpHandlerProvider;
import kv.api.spi.plugin.PluginContext;
import kv.api.spi.plugin.PluginProvider;
import kv.member.config.PluginConfig;
import kv.member.log.Logging;
import kv.server.plugin.jar.PluginProxy;

/// A plugin that has been found. It is initialized when it is first used. Any thread.
///
/// @param <P> the interface of its kind
public final class Plugin<P> {

    private final PluginKind<P> kind;
    private final String name;
    private final String module;
    private final String packageName;
    private final Optional<Path> origin;
    private final P provider;
    private final PluginSettings settings;
    private final PluginContext context;
    private boolean initialized;

    /// @param origin the entry of the plugin directory; empty if the plugin is included
    /// @param loader the context class loader for calls into the plugin
    Plugin(PluginKind<P> kind, P found, Optional<Path> origin, ClassLoader loader,
            PluginConfig config, PluginFacilities facilities) {
        this.kind = kind;
        this.origin = origin;
        Module own = found.getClass().getModule();
        module = origin.map(path -> path.getFileName().toString())
                .orElse(own.isNamed() ? own.getName() : "class path");
        name = kind.nameGetter().apply(found);
        provider = PluginProxy.wrap(kind.type(), found, loader, toString());
        settings = new PluginSettings(name, provider instanceof PluginProvider declaring
                ? declaring.settings() : List.of(), config.options().getOrDefault(name, Map.of()));
        context = new ServerPluginContext(settings, facilities, loader,
                !(provider instanceof HttpHandlerProvider handler) || handler.measured());
        packageName = found.getClass().getPackageName();
    }

    /// The plugin's name in flags and messages.
    public String name() {
        return name;
    }

    /// Returns the plugin's provider, and initializes it on first use.
    public synchronized P provider() {
        if (!initialized) {
            origin.ifPresent(path -> Logging.include(packageName));
            if (provider instanceof PluginProvider initializing) {
                initializing.initialize(context);
            }
            initialized = true;
        }
        return provider;
    }

    /// Returns the provider without initializing it, to read declarations such as its URL schemes.
    public P uninitializedProvider() {
        return provider;
    }

    /// What the server offers to this plugin.
    public PluginContext context() {
        return context;
    }

    PluginKind<P> kind() {
        return kind;
    }

    String module() {
        return module;
    }

    Optional<Path> origin() {
        return origin;
    }

    PluginSettings settings() {
        return settings;
    }

    /// Closes the provider if it has been used. A further use initializes it again.
    synchronized void close() throws Exception {
        boolean used = initialized;
        initialized = false;
        if (used && provider instanceof AutoCloseable closing) {
            closing.close();
        }
    }

    @Override
    public String toString() {
        return name + " (" + module + ")";
    }
}
