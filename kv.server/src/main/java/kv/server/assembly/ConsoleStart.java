package kv.server.assembly;

import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import kv.api.spi.client.ClientSession;
import kv.api.spi.console.ConsoleOptions;
import kv.api.spi.console.ConsoleProvider;
import kv.api.spi.console.OwnMember;
import kv.member.config.ListenConfig;
import kv.member.config.ServerConfig;
import kv.member.log.Log;
import kv.member.log.Logging;
import kv.member.log.RecentRecords;
import kv.server.console.ConsoleSession;
import kv.server.plugin.Plugin;
import kv.server.plugin.PluginCatalog;
import kv.server.plugin.PluginSelection;
import kv.server.port.TlsPorts;
import kv.server.trust.PortTrust;

/// Starts the browser console if an address for it is configured. Otherwise none of its classes is
/// loaded.
///
/// @param plugins provides the console and its client
/// @param assembly closes them at shutdown
/// @param plan records the console's addresses
/// @param log begins to keep the log records that the console shows
/// @param trust gets the description of the console's port, if the port has TLS
record ConsoleStart(PluginCatalog plugins, Assembly assembly, AssemblyPlan plan,
        Supplier<RecentRecords> log, Consumer<PortTrust> trust) {

    private static final Log LOG = Log.of(ConsoleStart.class);

    /// What the member tells its own console. Any thread.
    private record Self(RecentRecords recent, PluginSelection use) implements OwnMember {

        @Override
        public List<String> log() {
            return recent.lines();
        }

        @Override
        public Optional<System.Logger.Level> logLevel() {
            return Stream.of(System.Logger.Level.DEBUG, System.Logger.Level.INFO,
                    System.Logger.Level.WARNING, System.Logger.Level.ERROR)
                    .filter(System.getLogger(ConsoleStart.class.getName())::isLoggable).findFirst();
        }

        @Override
        public void logLevel(System.Logger.Level level) {
            Logging.level(level);
            LOG.warn("the log level has been changed", "level", level);
        }

        @Override
        public List<Plugin> plugins() {
            return use.describe();
        }
    }

    /// Opens a console on every configured address.
    ///
    /// @param clientUrl the member's client port
    /// @param metrics the member's metrics as text
    /// @return the bound addresses
    List<URI> start(ServerConfig config, URI clientUrl, Supplier<String> metrics) {
        List<URI> bound = new ArrayList<>();
        if (config.listen().admin().isEmpty()) {
            plan.leavesOut("console", "--listen-admin-urls is not set");
            return bound;
        }
        if (plugins.consoles().isEmpty()) { // the files of kvd init ask for one, also in a library
            plan.leavesOut("console", "no console plugin is present");
            LOG.warn("this member has no console, because no console plugin is present",
                    "listen-admin-urls", config.listen().admin(),
                    "next-step", "use kvsh, or the console of another member");
            return bound;
        }
        Plugin<ConsoleProvider> console = plugins.consoles().getFirst();
        ClientSession session = assembly.add(
                Part.CONSOLE, new ConsoleSession(plugins.client(), config, clientUrl));
        Optional<Supplier<SSLEngine>> tls =
                config.listen().admin().stream().anyMatch(TlsPorts::secure)
                        ? Optional.of(TlsPorts.console(
                                config, one -> assembly.add(Part.TLS, one), trust))
                        : Optional.empty();
        var own = new Self(assembly.add(Part.CONSOLE, log.get()),
                new PluginSelection(plugins, config));
        for (URI url : config.listen().admin()) {
            ListenConfig.Console asked = config.listen().console();
            var options = new ConsoleOptions(url, session, metrics,
                    showsKeys(config, clientUrl, url), tls.filter(supplier -> TlsPorts.secure(url)),
                    asked.environment(), asked.readOnly(), asked.maskedKeys(), own);
            try {
                URI address = assembly.add(
                        Part.CONSOLE, console.provider().start(options)).address();
                plan.listens("console", address, console.toString());
                bound.add(address);
            } catch (UncheckedIOException e) {
                throw StartFailure.listening("listen-admin-urls", url, e.getCause());
            }
        }
        return bound;
    }

    /// Whether everybody may read keys while there are no users. The console connects with the
    /// member's own certificate. So if clients need one, browsers need one too.
    private static boolean showsKeys(ServerConfig config, URI clientUrl, URI url) {
        return !TlsPorts.secure(clientUrl) || !config.security().client().asksCallers()
                || TlsPorts.secure(url) && config.security().console().asksCallers();
    }
}
