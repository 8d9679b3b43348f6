package kv.server.assembly;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.http.HttpHandlerProvider;
import kv.api.spi.http.Port;
import kv.member.config.RefusedStart;
import kv.server.plugin.Plugin;
import kv.server.plugin.PluginSelection;

/// The HTTP handlers of plugins. Each is created once, when the first of its ports needs it.
/// Confined to the thread that starts the server.
final class PluginHandlers {

    private final PluginSelection selection;
    private final Assembly assembly;
    private final AssemblyPlan plan;
    private final Map<Plugin<?>, HttpHandler> created = new HashMap<>();

    PluginHandlers(PluginSelection selection, Assembly assembly, AssemblyPlan plan) {
        this.selection = selection;
        this.assembly = assembly;
        this.plan = plan;
    }

    /// Returns the server's own handlers for a port, plus those of the plugins that serve the port.
    ///
    /// @throws RefusedStart if two handlers have the same path
    List<HttpHandler> with(List<HttpHandler> own, Port port) {
        List<HttpHandler> all = new ArrayList<>(own);
        Map<String, String> owners = new HashMap<>();
        own.forEach(handler -> handler.prefixes().forEach(path -> owners.put(path, "kvd")));
        for (Plugin<HttpHandlerProvider> plugin : selection.handlers()) {
            if (plugin.uninitializedProvider().ports().contains(port)) {
                all.add(created.computeIfAbsent(plugin, absent -> create(plugin)));
                all.getLast().prefixes().forEach(path -> claim(path, plugin, owners));
            }
        }
        return all;
    }

    private static void claim(String path, Plugin<?> plugin, Map<String, String> owners) {
        String other = owners.put(path, plugin.toString());
        if (other != null) {
            throw RefusedStart.because("a plugin has failed",
                    "two handlers for HTTP path " + path + ": " + other + " and " + plugin)
                    .advise("start with --disable-plugin=" + plugin.name());
        }
    }

    private HttpHandler create(Plugin<HttpHandlerProvider> plugin) {
        HttpHandler handler = plugin.provider().create(plugin.context());
        if (handler instanceof AutoCloseable closing) {
            assembly.add(Part.CLIENT_PROTOCOLS, closing);
        }
        plan.listens("http-handler", String.join(",", handler.prefixes()), plugin.toString());
        return handler;
    }
}
