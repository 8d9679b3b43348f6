package kv.daemon.recover;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.function.Predicate;
import kv.daemon.backup.restore.ConfigFileOption;
import kv.member.cluster.ClusterBootstrap;
import kv.member.config.BackupConfig;
import kv.server.flags.Flags;
import kv.store.file.FileAccess;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// The flags that describe the member which a recovery creates. The name, the peer URLs and the
/// data directory have no defaults, because no other member could join one at `localhost`.
final class NewMemberOptions {

    @Option(names = "--config-file", paramLabel = "FILE", description = "take the new member's"
            + " name, peer URLs, directories, engine and plugins from this configuration")
    private Optional<Path> configFile = Optional.empty();

    @Option(names = "--data-dir", paramLabel = "DIR", description = "directory to create")
    private Optional<Path> dataDirectory = Optional.empty();

    @Option(names = "--wal-dir", paramLabel = "DIR",
            description = "directory of the new log (default: in the data directory)")
    private Optional<Path> walDirectory = Optional.empty();

    @Option(names = "--name", paramLabel = "NAME", description = "the new member's name")
    private String name = "";

    @Option(names = "--initial-advertise-peer-urls", paramLabel = "URL,...",
            description = "the new member's peer URLs")
    private String peerUrls = "";

    @Option(names = "--storage-engine", paramLabel = "NAME",
            description = "the new member's storage engine (default: the survivor's)")
    private String engine = "";

    /// Takes the omitted flags from the configuration file, and checks that no flag is missing.
    ///
    /// @return the instruction for starting the member
    String complete(CommandSpec spec) {
        Optional<String> howToStart = configFile.map(file -> ConfigFileOption.applyTo(spec, file));
        if (dataDirectory.isEmpty() || name.isEmpty() || peerUrls.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "describe the new member with"
                    + " --config-file, or with --data-dir, --name and"
                    + " --initial-advertise-peer-urls");
        }
        return howToStart.orElse("start the member with its usual flags and --data-dir "
                + dataDirectory.get() + walDirectory.map(log -> " --wal-dir " + log).orElse(""));
    }

    /// The token is random, because the old token and equal URLs would give the old ids.
    ClusterBootstrap newCluster(Predicate<String> schemes) {
        String members = name + "=" + peerUrls.replace(",", "," + name + "=");
        String token = Long.toHexString(new SecureRandom().nextLong());
        return ClusterBootstrap.of(name, Flags.cluster(members, token, peerUrls, schemes));
    }

    RecoveryTarget target(FileAccess files) {
        return new RecoveryTarget(
                files, dataDirectory.orElseThrow().toAbsolutePath(), walDirectory);
    }

    Optional<BackupConfig> configuredBackup() {
        return configFile.flatMap(ConfigFileOption::backupIn);
    }

    String engineOr(String survivorEngine) {
        return engine.isEmpty() ? survivorEngine : engine;
    }
}
