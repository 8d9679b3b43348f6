package kv.server.assembly;

import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import kv.api.spi.authentication.Authenticator;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.storage.StorageProvider;
import kv.member.config.BackupConfig;
import kv.member.config.ServerConfig;
import kv.member.loop.Clock;
import kv.member.service.auth.token.TokenOptions;
import kv.server.plugin.Plugin;
import kv.server.plugin.PluginCatalog;

/// The startup checks that need neither a port nor the data directory. A start runs them before it
/// changes its disk or its cluster, and [SettingsDryRun] runs them too. No check may change
/// anything.
///
/// @param assembly closes the parts that a check has to create
/// @param findings collects the results, and decides whether a refusal ends the checks
record StartChecks(ServerConfig config, Assembly assembly, CheckResults findings) {

    /// The member's dependencies that the checks have found or created. A refused one is empty.
    record Dependencies(Optional<Plugin<StorageProvider>> engine,
            Map<String, Authenticator> authenticators, Optional<BackupTarget> backup) {
    }

    /// @param plugins empty if the plugins cannot be loaded; the checks that need them are skipped
    Dependencies run(Optional<PluginCatalog> plugins) {
        final var engine = plugins.flatMap(found ->
                findings.attempt("plugins", () -> ServerAssembler.engine(config, found)));
        findings.check("audit", () -> AuditSetup.check(config.process().audit()));
        final var authenticators = plugins.flatMap(found -> findings.attempt("plugins",
                () -> found.createAuthenticators(one -> assembly.add(Part.AUTHENTICATORS, one))));
        final var backup = plugins.flatMap(found -> config.storage().backup()
                .flatMap(given -> findings.attempt("backup", () -> checkBackup(found, given))));
        plugins.filter(catalog -> config.process().tracing().isPresent())
                .ifPresent(found -> findings.check("tracing", found::client));
        findings.check("tokens", this::checkTokens);
        return new Dependencies(engine, authenticators.orElse(Map.of()), backup);
    }

    private BackupTarget checkBackup(PluginCatalog plugins, BackupConfig backup) {
        BackupTarget target = assembly.add(
                Part.BACKUP_TARGET, plugins.backupTarget(backup.url(), backup.keyFile()));
        findings.reportOk("backup", "a plugin takes the URL; the target was not contacted");
        return target;
    }

    private void checkTokens() {
        if (!config.auth().token().equals("simple")) {
            TokenOptions.open(config.auth(), Clock.SYSTEM, new SecureRandom(), 0);
            findings.reportOk("tokens", "--auth-token can be used");
        }
    }
}
