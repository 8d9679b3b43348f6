package kv.server.plugin;

import java.util.Map;
import java.util.Optional;
import kv.member.config.PluginConfig;
import kv.member.config.RefusedStart;
import kv.server.plugin.jar.PluginFailure;
import kv.transport.netty.NettyTransport;
import kv.transport.netty.Transports;

/// Offers the transports in the image's plugin directory to clients that run without a server, such
/// as kvsh. So they are loaded by the same rule as in a server. Any thread.
public final class InstalledTransports implements Transports {

    private final Map<String, String> environment;
    private Transports all;

    /// Called by ServiceLoader. The plugins are opened only on first use, because ServiceLoader
    /// would turn an exception here into an error.
    public InstalledTransports() {
        this(System.getenv());
    }

    InstalledTransports(Map<String, String> environment) {
        this.environment = environment;
    }

    /// @throws IllegalArgumentException if the plugins cannot be used
    @Override
    public synchronized Optional<NettyTransport> find(String scheme) {
        try {
            if (all == null) {
                all = PluginCatalog.open(PluginConfig.ofVariables(environment)).byScheme();
            }
            return all.find(scheme);
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(
                    "cannot look for a transport for " + scheme + "://: " + reason(e), e);
        }
    }

    private static String reason(RuntimeException failure) {
        return failure instanceof RefusedStart refusal ? refusal.reason()
                : PluginFailure.findIn(failure).map(plugin -> plugin.getMessage() + ": " + failure)
                        .orElseGet(failure::getMessage);
    }
}
