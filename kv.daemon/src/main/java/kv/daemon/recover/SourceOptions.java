package kv.daemon.recover;

import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import kv.api.spi.backup.BackupTarget;
import kv.daemon.backup.Providers;
import kv.member.config.BackupConfig;
import kv.member.config.PluginConfig;
import kv.member.config.RefusedStart;
import kv.store.file.DataDirectory;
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
                    + " (default: the backup in --config-file)")
    private Optional<URI> backupUrl = Optional.empty();

    @Option(names = "--without-backup",
            description = "use only the survivor, although the backup may have later writes")
    private boolean withoutBackup;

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

    /// @return empty if the survivor had no backup, or the operator does without it
    /// @throws RefusedStart if there is a backup, but its URL is unknown
    Optional<BackupTarget> openBackup(
            Optional<BackupConfig> configured, Providers providers, PluginConfig plugins) {
        if (withoutBackup && backupUrl.isPresent()) {
            throw RefusedStart.because(
                    "cannot recover", "give either --with-backup or --without-backup.");
        }
        boolean hadBackup = Files.exists(DataDirectory.firstBackupStart(from));
        if (withoutBackup || backupUrl.isEmpty() && configured.isEmpty() && !hadBackup) {
            return Optional.empty();
        }
        URI url = backupUrl.filter(given -> !given.toString().isEmpty())
                .or(() -> configured.map(BackupConfig::url))
                .orElseThrow(() -> RefusedStart.because("cannot recover", (backupUrl.isEmpty()
                        ? "the survivor has run with a backup, which may have later writes"
                        : "--with-backup needs a URL") + ". Next: give --with-backup URL, a"
                        + " --config-file that has backup-url, or --without-backup."));
        return Optional.of(providers.backupTarget(
                url, keyFile.or(() -> configured.flatMap(BackupConfig::keyFile)), plugins));
    }
}
