package kv.daemon.recover;

import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import kv.api.spi.backup.BackupTarget;
import kv.daemon.backup.Providers;
import kv.member.config.BackupConfig;
import kv.member.config.PluginConfig;
import kv.member.config.RefusedStart;
import kv.store.file.DiskFiles;
import kv.store.wal.WalDirectory;
import picocli.CommandLine.Option;

/// The flags that say which data a recovery may use.
final class SourceOptions {

    @Option(names = "--from", required = true, paramLabel = "DIR",
            description = "the survivor's data directory, which stays unchanged")
    private Path from;

    @Option(names = "--from-wal-dir", paramLabel = "DIR",
            description = "the survivor's log, if the survivor had a --wal-dir")
    private Optional<Path> fromWal = Optional.empty();

    @Option(names = "--allow-damage",
            description = "accept a survivor whose log is incomplete, or whose data may be wrong")
    private boolean allowDamage;

    @Option(names = "--with-backup", arity = "0..1", paramLabel = "URL",
            description = "compare the survivor with the continuous backup, and use the newer data"
                    + " (default URL: from --config-file)")
    private Optional<URI> backupUrl = Optional.empty();

    @Option(names = "--backup-key-file", paramLabel = "FILE",
            description = "the keys of an encrypted backup, as for the server")
    private Optional<Path> keyFile = Optional.empty();

    Path directory() {
        return from;
    }

    Optional<Path> walDirectory() {
        return fromWal;
    }

    WalDirectory log() {
        return WalDirectory.of(DiskFiles.INSTANCE,
                fromWal.orElse(from.resolve("member/wal")).toAbsolutePath());
    }

    SurvivorCheck survivorCheck(PrintStream err) {
        return new SurvivorCheck(from, allowDamage, err);
    }

    /// @return empty without `--with-backup`
    Optional<BackupTarget> openBackup(
            Optional<BackupConfig> configured, Providers providers, PluginConfig plugins) {
        if (backupUrl.isEmpty()) {
            return Optional.empty();
        }
        URI url = backupUrl.filter(given -> !given.toString().isEmpty())
                .or(() -> configured.map(BackupConfig::url))
                .orElseThrow(() -> RefusedStart.because("cannot recover",
                        "--with-backup needs a URL, or a --config-file that has backup-url."));
        return Optional.of(providers.backupTarget(
                url, keyFile.or(() -> configured.flatMap(BackupConfig::keyFile)), plugins));
    }
}
