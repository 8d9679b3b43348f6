package kv.server.plugin;

import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.spi.audit.AuditProvider;
import kv.api.spi.authentication.Authenticator;
import kv.api.spi.backup.BackupProvider;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.client.ClientProvider;
import kv.api.spi.console.ConsoleProvider;
import kv.api.spi.http.HttpHandlerProvider;
import kv.api.spi.metrics.MetricsProvider;
import kv.api.spi.program.ProgramProvider;
import kv.api.spi.protocol.ConnectionProtocol;
import kv.api.spi.protocol.ProtocolLimits;
import kv.api.spi.protocol.ProtocolProvider;
import kv.api.spi.storage.StorageProvider;
import kv.api.spi.transport.TransportProvider;
import kv.member.config.PluginConfig;
import kv.member.config.RefusedStart;
import kv.member.log.Log;
import kv.server.plugin.backup.BackupKey;
import kv.server.plugin.backup.EncryptedBackupTarget;
import kv.transport.netty.NettyProtocol;
import kv.transport.netty.NettyTransport;
import kv.transport.netty.Transports;

/// The plugins of one server or tool: those that are included in kvd or in the application, and
/// those that are installed in the plugin directory. Any thread.
///
/// Each list has the usable plugins of one kind, the installed ones first. Where only one is
/// needed, the first is taken. The included plugins of a kind are loaded only when it is requested,
/// so a server without a console does not load the console's classes.
public final class PluginCatalog implements AutoCloseable {

    private static final Log LOG = Log.of(PluginCatalog.class);

    private final PluginConfig config;
    private final PluginFacilities facilities = new PluginFacilities();
    private final ClassLoader application = applicationLoader();
    private final PluginDirectory directory;
    private final List<TransportProvider> givenTransports = new ArrayList<>();
    private final Map<PluginKind<?>, List<? extends Plugin<?>>> loaded = new LinkedHashMap<>();

    private PluginCatalog(PluginConfig config) {
        this.config = config;
        directory = PluginDirectory.read(config, facilities);
        directory.plugins().forEach(plugin -> all(plugin.kind()));
    }

    /// Opens the plugin directory, and checks the flags that name plugins.
    ///
    /// @throws RefusedStart if a plugin cannot be loaded, or a flag is wrong
    /// @throws UncheckedIOException if the directory cannot be read
    public static PluginCatalog open(PluginConfig config) {
        PluginCatalog catalog = inspect(config);
        catalog.problems().stream().findFirst().ifPresent(problem -> {
            throw problem;
        });
        return catalog;
    }

    /// Opens the plugin directory, also if it has [#problems()].
    ///
    /// @throws UncheckedIOException if the directory cannot be read
    public static PluginCatalog inspect(PluginConfig config) {
        return new PluginCatalog(config);
    }

    /// The context class loader, unless kvd is hidden from it.
    private static ClassLoader applicationLoader() {
        ClassLoader own = PluginCatalog.class.getClassLoader();
        return Stream.iterate(Thread.currentThread().getContextClassLoader(),
                        loader -> loader != null, ClassLoader::getParent).anyMatch(own::equals)
                ? Thread.currentThread().getContextClassLoader() : own;
    }

    /// All reasons for which a server would not start with these plugins.
    public List<RefusedStart> problems() {
        boolean named = !config.options().isEmpty() || !config.disabled().isEmpty();
        List<Plugin<?>> plugins = named ? everything() : directory.plugins();
        return Stream.concat(directory.failures().stream(),
                new PluginRules(config, plugins).problems(directory.files().keySet())).toList();
    }

    /// Takes what the plugins get in their contexts.
    public PluginFacilities facilities() {
        return facilities;
    }

    /// Adds transports that the application has created. They come before all others.
    public PluginCatalog with(List<? extends TransportProvider> transports) {
        givenTransports.addAll(transports);
        return this;
    }

    /// Whether a transport has a scheme. None is initialized for this.
    public boolean hasScheme(String scheme) {
        return Transports.of(allTransports(Plugin::uninitializedProvider)).find(scheme).isPresent();
    }

    /// Finds the transports by their schemes.
    public Transports byScheme() {
        return Transports.of(allTransports(Plugin::provider));
    }

    private List<TransportProvider> allTransports(
            Function<Plugin<TransportProvider>, TransportProvider> provider) {
        return Stream.concat(givenTransports.stream(), transports().stream().map(provider))
                .toList();
    }

    /// The transport for a listen URL.
    ///
    /// @throws RefusedStart if there is none
    public NettyTransport transport(URI url) {
        return byScheme().find(url.getScheme())
                .orElseThrow(() -> RefusedStart.because("no transport for " + url,
                        "no plugin listens on " + url.getScheme() + ":// URLs; present: "
                                + transports()));
    }

    /// The storage engine with this name.
    ///
    /// @throws RefusedStart if there is none; the message lists the available ones
    public Plugin<StorageProvider> engine(String name) {
        List<Plugin<StorageProvider>> present = usable(PluginKind.STORAGE);
        Optional<String> reason = all(PluginKind.STORAGE).stream()
                .filter(plugin -> plugin.name().equals(name)).findFirst().flatMap(this::unusable);
        if (reason.isPresent()) {
            throw RefusedStart.because("unusable storage engine",
                    "the storage engine \"" + name + "\" is left out: " + reason.get());
        }
        return present.stream().filter(plugin -> plugin.name().equals(name)).findFirst()
                .orElseThrow(() -> RefusedStart.because("unknown storage engine",
                        "there is no storage engine \"" + name + "\"; present: "
                                + (present.isEmpty() ? "none" : present.stream()
                                        .map(Plugin::toString).collect(Collectors.joining(", "))))
                        .advise("choose one of those, or put the plugin's jar into --plugin-dir; "
                                + "kvd plugins tells what became of each jar there"));
    }

    /// The target of backups at a URL. It is not contacted yet.
    ///
    /// @param keyFile has the keys if the objects are encrypted
    /// @throws RefusedStart if no plugin takes the URL, or the key file is unusable
    public BackupTarget backupTarget(URI url, Optional<Path> keyFile) {
        List<Plugin<BackupProvider>> present = usable(PluginKind.BACKUP);
        Plugin<BackupProvider> plugin = present.stream()
                .filter(found -> found.name().equals(url.getScheme())).findFirst()
                .orElseThrow(() -> RefusedStart.because("unknown backup target",
                        "no plugin keeps backups at this kind of URL; present: " + present)
                        .advise("give a URL such as file:///var/backups/kvd or s3://BUCKET/PATH; "
                                + "kvd plugins tells which plugins are left out, and why"));
        List<BackupKey> keys = keyFile.map(BackupKey::readAll).orElse(List.of());
        try {
            return new EncryptedBackupTarget(plugin.provider().open(url), keys);
        } catch (IllegalArgumentException e) {
            throw RefusedStart.because("invalid backup URL", e.getMessage());
        }
    }

    /// The plugin that connects to members, with the transports of this catalog.
    ///
    /// @throws RefusedStart if there is none
    public ClientProvider client() {
        return clients().stream().findFirst().orElseThrow(() -> RefusedStart
                .because("no plugin connects to a cluster", "no client plugin is present")
                .advise("kvd plugins tells which plugins are left out, and why. A program that"
                        + " embeds kvd needs the dependency kv.plugin.protocol.grpc"))
                .provider().over(allTransports(Plugin::provider));
    }

    /// Creates the protocols of a client port, with the services that [#facilities()] has got.
    ///
    /// @param started receives each protocol at once, so that it is closed if a later one fails
    public void createProtocols(ProtocolLimits limits, Consumer<ConnectionProtocol> started) {
        for (Plugin<ProtocolProvider> plugin : protocols()) {
            ConnectionProtocol protocol = plugin.provider().create(plugin.context(), limits);
            started.accept(protocol);
            if (!(protocol instanceof NettyProtocol)) {
                throw RefusedStart.because("a plugin has failed", "plugin " + plugin
                        + ": its protocol does not implement " + NettyProtocol.class.getName())
                        .advise("start with --disable-plugin=" + plugin.name());
            }
        }
    }

    /// Creates the authenticators of a member, by their names.
    ///
    /// @param started receives each one at once, so that it is closed if a later one fails
    public Map<String, Authenticator> createAuthenticators(Consumer<Authenticator> started) {
        Map<String, Authenticator> created = new LinkedHashMap<>();
        for (var plugin : usable(PluginKind.AUTHENTICATOR)) {
            Authenticator authenticator = plugin.provider().create(plugin.context());
            started.accept(authenticator);
            created.put(plugin.name(), authenticator);
            LOG.info("a plugin checks credentials", "plugin", plugin);
        }
        return created;
    }

    public List<Plugin<AuditProvider>> audits() {
        return usable(PluginKind.AUDIT);
    }

    public List<Plugin<ProtocolProvider>> protocols() {
        return usable(PluginKind.PROTOCOL);
    }

    public List<Plugin<HttpHandlerProvider>> handlers() {
        return usable(PluginKind.HANDLER);
    }

    public List<Plugin<MetricsProvider>> metrics() {
        return usable(PluginKind.METRICS);
    }

    public List<Plugin<TransportProvider>> transports() {
        return usable(PluginKind.TRANSPORT);
    }

    public List<Plugin<ClientProvider>> clients() {
        return usable(PluginKind.CLIENT);
    }

    public List<Plugin<ConsoleProvider>> consoles() {
        return usable(PluginKind.CONSOLE);
    }

    public List<Plugin<ProgramProvider>> programs() {
        return usable(PluginKind.PROGRAM);
    }

    /// The plugins for a program that runs in place of a member.
    public ProgramPlugins forPrograms() {
        return new ProgramPlugins(() -> clients().isEmpty() ? List.of() : List.of(client()), this,
                () -> metrics().stream().limit(1).map(Plugin::provider).toList());
    }

    <P> List<Plugin<P>> usable(PluginKind<P> kind) {
        return all(kind).stream().filter(plugin -> unusable(plugin).isEmpty()).toList();
    }

    /// Why nothing may use a plugin.
    Optional<String> unusable(Plugin<?> plugin) {
        return new PluginRules(config, all(plugin.kind())).unusableReason(plugin);
    }

    /// The plugins of all kinds, usable or not.
    List<Plugin<?>> everything() {
        return PluginKind.ALL.stream().<Plugin<?>>flatMap(kind -> all(kind).stream()).toList();
    }

    /// The plugins of the kinds that are installed or have been requested.
    synchronized List<Plugin<?>> loaded() {
        return loaded.values().stream().<Plugin<?>>flatMap(List::stream).toList();
    }

    /// For each file of the plugin directory, what it is used as, or why it is not.
    Map<String, String> files() {
        return directory.files();
    }

    @SuppressWarnings("unchecked") // a plugin has the type of its kind
    private synchronized <P> List<Plugin<P>> all(PluginKind<P> kind) {
        if (!loaded.containsKey(kind)) {
            loaded.put(kind, Stream.<Plugin<?>>concat(
                    directory.plugins().stream().filter(plugin -> plugin.kind() == kind),
                    ServiceLoader.load(kind.type(), application).stream()
                            .map(found -> new Plugin<>(kind, found.get(), Optional.empty(),
                                    application, config, facilities))).toList());
        }
        return (List<Plugin<P>>) loaded.get(kind);
    }

    /// Closes the providers that have been used and are [AutoCloseable].
    @Override
    public void close() {
        for (Plugin<?> plugin : loaded()) {
            try {
                plugin.close();
            } catch (Exception e) {
                LOG.failure("failed to stop the plugin " + plugin, e);
            }
        }
    }
}
