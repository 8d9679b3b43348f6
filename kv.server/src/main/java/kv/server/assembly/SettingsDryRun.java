package kv.server.assembly;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.member.config.MemberConfig;
import kv.member.config.ProcessConfig;
import kv.member.config.RootPasswordFile;
import kv.member.config.ServerConfig;
import kv.member.log.LogOutputs;
import kv.server.flags.Flags;
import kv.server.flags.NothingToRun;
import kv.server.plugin.PluginCatalog;
import kv.server.port.CertificateDemands;
import kv.server.port.TlsPorts;
import kv.store.file.DiskFiles;

/// Checks the settings of a member as a start does, without its data and its ports. So the member
/// may be running. Confined to one thread.
///
/// @param scratch takes the files that a check has to create
public record SettingsDryRun(ServerConfig config, CheckResults findings, Path scratch) {

    /// Checks these flags and variables.
    ///
    /// @param withCertificates whether the files for TLS are read
    /// @throws NothingToRun if the arguments are malformed, or ask for help or the version
    /// @throws IOException if neither the temporary directory nor the data directory is writable
    public static void run(List<String> arguments, Map<String, String> environment,
            boolean withCertificates, CheckResults findings) throws IOException {
        withSettings(arguments, environment, findings, settings -> {
            settings.checkLogFiles();
            settings.checkPlugins(settings.openPlugins());
            if (withCertificates) {
                findings.check("certificates", () -> settings.checkCertificates().close());
                settings.config().auth().rootPassword().ifPresent(settings::checkRootPassword);
            }
        });
    }

    /// Reads the settings, and runs further checks unless the settings are refused.
    static void withSettings(List<String> arguments, Map<String, String> environment,
            CheckResults findings, Consumer<SettingsDryRun> checks) throws IOException {
        Optional<ServerConfig> config =
                findings.attempt("flags", () -> read(arguments, environment, findings));
        if (config.isPresent()) {
            Path scratch = createScratch(config.get().member().dataDirectory());
            try {
                checks.accept(new SettingsDryRun(config.get(), findings, scratch));
            } finally {
                DiskFiles.INSTANCE.deleteTree(scratch);
            }
        }
    }

    /// Creates a scratch folder in the temporary directory, or else in the data directory, which is
    /// often the only writable place in a container. etcd ignores an extra folder there.
    private static Path createScratch(Path data) throws IOException {
        try {
            return Files.createTempDirectory("kvd-check-");
        } catch (IOException unusable) {
            if (!Files.isWritable(data)) {
                throw unusable;
            }
            return Files.createTempDirectory(data, DataDirectoryKind.TEMPORARY);
        }
    }

    private static ServerConfig read(
            List<String> arguments, Map<String, String> environment, CheckResults findings) {
        Platform.check(System.getProperty("os.arch"), environment);
        Flags.Request.Run run = switch (Flags.read(arguments, environment,
                (config, scheme) -> PluginCatalog.open(config.storage().plugins())
                        .hasScheme(scheme))) {
            case Flags.Request.Print text -> throw new NothingToRun(text);
            case Flags.Request.Run given -> given;
        };
        findings.reportOk("flags", "member " + run.config().member().name() + " in "
                + run.config().member().dataDirectory());
        run.notices().stream().filter(notice -> notice.level() != System.Logger.Level.INFO)
                .forEach(notice ->
                        findings.warn("flags", notice.message() + " " + notice.fields()));
        findings.check("certificates", () -> checkDemands(run.config(), findings));
        findings.check("data", () ->
                new DirectoryChoiceCheck(run.config().member()).run(run.ignoredDirectories()));
        return run.config();
    }

    private static void checkDemands(ServerConfig config, CheckResults findings) {
        var demands = new CertificateDemands(config);
        if (config.process().proxy().mode() == ProcessConfig.ProxyMode.OFF) {
            demands.checkMember();
        } else {
            demands.checkClientPort();
        }
        demands.differenceFromEtcd().ifPresent(text -> findings.warn("certificates", text));
    }

    /// Only the data shows whether a start needs the file, so a bad one is not refused here.
    private void checkRootPassword(RootPasswordFile file) {
        String effect = "a new cluster, and a restored one without users, begin with"
                + " authentication; to keep them open, remove --root-password-file";
        file.describeFault().ifPresentOrElse(
                fault -> findings.warn("users", fault + ", so a new cluster, and a restored one"
                        + " without users, would not start"),
                () -> findings.reportOk("users", effect));
    }

    private void checkLogFiles() {
        for (Path file : LogOutputs.files(config.log().outputs())) {
            Path written = Files.exists(file) ? file : file.toAbsolutePath().getParent();
            while (config.log().rotation().isPresent() && Files.notExists(written)) {
                written = written.getParent(); // a rotating log creates its directories
            }
            if (Files.isDirectory(file) || !Files.isWritable(written)) {
                findings.refuse("log", "cannot write " + file + "; for --log-outputs, choose a file"
                        + " in an existing directory that this user can write");
            }
        }
    }

    Optional<PluginCatalog> openPlugins() {
        return findings.attempt("plugins", () -> PluginCatalog.open(config.storage().plugins()));
    }

    /// Runs the [StartChecks], and tries the storage engine with its options.
    ///
    /// @return empty if the storage engine is refused
    Optional<StorageProvider> checkPlugins(Optional<PluginCatalog> plugins) {
        try (var created = new Assembly()) {
            return new StartChecks(config, created, findings).run(plugins).engine().flatMap(
                    found -> findings.attempt("plugins", () -> checkEngine(found.provider())));
        }
    }

    private StorageProvider checkEngine(StorageProvider provider) throws IOException {
        provider.open(Files.createDirectory(scratch.resolve("engine")), engineOptions()).close();
        findings.reportOk("plugins", "storage engine " + provider.name());
        return provider;
    }

    StorageOptions engineOptions() {
        return ServerAssembler.memoryPlan(config).engineOptions(config.storage().options());
    }

    TlsPorts checkCertificates() {
        var tls = new TlsPorts(withoutNewFiles());
        Instant now = Instant.now();
        tls.expiries().forEach((port, expiry) -> {
            String certificate = "that of the " + port + " port";
            if (expiry.isAfter(now)) {
                findings.reportOk("certificates", certificate + " is valid until " + expiry);
            } else {
                findings.warn("certificates", certificate + " expired at " + expiry);
            }
        });
        return tls;
    }

    /// Returns a configuration that creates any missing self-signed certificates in the scratch
    /// folder, and not in the data directory.
    ServerConfig withoutNewFiles() {
        MemberConfig member = config.member();
        return !TlsPorts.createsFiles(config) ? config : config.with(new MemberConfig(member.name(),
                scratch, member.dedicatedWal(), member.snapshotCount(), member.catchUpEntries()));
    }
}
