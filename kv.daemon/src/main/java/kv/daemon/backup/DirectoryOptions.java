package kv.daemon.backup;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Optional;
import kv.api.spi.storage.StorageProvider;
import kv.daemon.backup.restore.ConfigFileOption;
import kv.daemon.backup.restore.RestoredCluster;
import kv.member.cluster.ClusterBootstrap;
import kv.member.config.StorageConfig;
import kv.store.file.DataDirectory;
import kv.store.file.DiskFiles;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The flags that describe the data directory of a restore, its member and its cluster.
final class DirectoryOptions {

    @Mixin
    private final ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private final ConfigFileOption configFile = new ConfigFileOption();

    @Option(names = "--storage-engine", defaultValue = StorageConfig.DEFAULT_ENGINE,
            paramLabel = "NAME", description = "storage engine (default: ${DEFAULT-VALUE})")
    private String engine = "";

    @Option(names = "--initial-memory-map-size", hidden = true, description = "no effect")
    private String memoryMapSize = "";

    @Option(names = "--data-dir", paramLabel = "DIR", description = "directory to create"
            + " (default: NAME.etcd)")
    private Optional<Path> dataDirectory = Optional.empty();

    @Option(names = "--wal-dir", paramLabel = "DIR", description = "directory of the log"
            + " (default: in the data directory)")
    private Optional<Path> walDirectory = Optional.empty();

    @Option(names = "--dry-run", description = "check the flags and read the source, but write"
            + " nothing; the member may still be running")
    private boolean dryRun;

    /// @param once whether the command has `--once`, which deletes leftovers
    boolean isDryRun(boolean once) {
        if (dryRun && once) {
            throw SnapshotFailure.arguments("give either --dry-run or --once");
        }
        return dryRun;
    }

    ClusterOptions cluster() {
        return cluster;
    }

    ConfigFileOption configFile() {
        return configFile;
    }

    /// Whether `--data-dir` or `--wal-dir` is set.
    boolean namesDirectory() {
        return dataDirectory.isPresent() || walDirectory.isPresent();
    }

    Path directory() {
        return dataDirectory.orElseGet(() -> Path.of(cluster.name() + ".etcd"));
    }

    StorageProvider provider(EngineOptions settings, Providers providers) {
        return settings.provider(engine, providers);
    }

    /// Checks the flags of the cluster, and plans the restore of a file.
    Restore.Plan plan(Path file, boolean skipHashCheck, long revisionBump, EngineOptions settings,
            Providers providers) {
        return new Restore.Plan(file, directory(), walDirectory,
                clusterBootstrap(settings, providers), skipHashCheck, revisionBump);
    }

    RestoredCluster newCluster(EngineOptions settings, Providers providers) {
        return new RestoredCluster(clusterBootstrap(settings, providers).clusterId());
    }

    /// Returns and reports whether the member already has its restored data. Also deletes the
    /// leftovers of an interrupted restore, because `--once` runs unattended.
    boolean isRestored(RestoredCluster newCluster, PrintStream out) throws IOException {
        boolean restored = newCluster.hasMemberIn(directory(), walDirectory);
        DiskFiles.INSTANCE.deleteTree(DataDirectory.restoring(directory()));
        if (restored) {
            out.println("nothing is restored: " + directory() + " has its data");
        }
        return restored;
    }

    /// Checks the flags of the cluster, and derives its ids.
    ClusterBootstrap clusterBootstrap(EngineOptions settings, Providers providers) {
        return cluster.founding(scheme -> providers.hasScheme(scheme, settings.plugins()));
    }

    /// The instruction for starting the restored member, to print for the operator.
    String howToStart() {
        return configFile.howToStart().orElse(
                "start the member with --data-dir " + directory() + " --name " + cluster.name());
    }
}
