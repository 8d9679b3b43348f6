package kv.server.plugin;

import java.util.List;
import java.util.function.Function;
import kv.api.spi.audit.AuditProvider;
import kv.api.spi.authentication.AuthenticatorProvider;
import kv.api.spi.backup.BackupProvider;
import kv.api.spi.client.ClientProvider;
import kv.api.spi.console.ConsoleProvider;
import kv.api.spi.http.HttpHandlerProvider;
import kv.api.spi.metrics.MetricsProvider;
import kv.api.spi.plugin.PluginProvider;
import kv.api.spi.program.ProgramProvider;
import kv.api.spi.protocol.ProtocolProvider;
import kv.api.spi.storage.StorageProvider;
import kv.api.spi.transport.TransportProvider;

/// A kind of plugin.
///
/// @param type the interface that its plugins implement
/// @param description what plugins of this kind do, for messages
/// @param nameGetter returns the name of a plugin of this kind
record PluginKind<P>(Class<P> type, String description, Function<P, String> nameGetter) {

    static final PluginKind<StorageProvider> STORAGE = of(StorageProvider.class, "storage engine");
    static final PluginKind<ProtocolProvider> PROTOCOL =
            of(ProtocolProvider.class, "protocol of the client port");
    static final PluginKind<HttpHandlerProvider> HANDLER =
            of(HttpHandlerProvider.class, "HTTP paths");
    static final PluginKind<MetricsProvider> METRICS =
            new PluginKind<>(MetricsProvider.class, "metrics", MetricsProvider::name);
    static final PluginKind<TransportProvider> TRANSPORT = of(TransportProvider.class, "transport");
    static final PluginKind<ClientProvider> CLIENT =
            of(ClientProvider.class, "client of other members");
    static final PluginKind<ConsoleProvider> CONSOLE = of(ConsoleProvider.class, "console");
    static final PluginKind<ProgramProvider> PROGRAM = of(ProgramProvider.class, "program");
    static final PluginKind<AuthenticatorProvider> AUTHENTICATOR =
            of(AuthenticatorProvider.class, "authentication");
    static final PluginKind<BackupProvider> BACKUP = of(BackupProvider.class, "backup target");
    static final PluginKind<AuditProvider> AUDIT = of(AuditProvider.class, "audit");

    static final List<PluginKind<?>> ALL = List.of(STORAGE, PROTOCOL, HANDLER, METRICS, TRANSPORT,
            CLIENT, CONSOLE, PROGRAM, AUTHENTICATOR, BACKUP, AUDIT);

    private static <P extends PluginProvider> PluginKind<P> of(Class<P> type, String description) {
        return new PluginKind<>(type, description, PluginProvider::name);
    }
}
