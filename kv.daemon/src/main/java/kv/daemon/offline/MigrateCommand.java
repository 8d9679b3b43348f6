package kv.daemon.offline;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import kv.daemon.backup.EngineOptions;
import kv.daemon.backup.Providers;
import kv.member.storage.takeover.ReturnToEtcd;
import kv.store.file.DiskFiles;
import kv.transport.peer.PeerVersion;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `kvd migrate --to-etcd`, which writes the data of a stopped member as a data
/// directory of etcd.
@Command(name = "migrate", description = "Writes the data of a stopped member as a data directory"
        + " of etcd, with which etcd continues as the same member. kvd no longer starts on the"
        + " old directory.")
final class MigrateCommand implements Callable<Integer> {

    private final Providers providers;
    private final PrintStream err;

    @Option(names = "--data-dir", required = true, paramLabel = "DIR",
            description = "data directory of kvd, not in use by a server; its data remains"
                    + " unchanged")
    private Path dataDirectory;

    @Option(names = "--wal-dir", paramLabel = "DIR", description = "directory of the log"
            + " (default: in the data directory)")
    private Optional<Path> walDirectory = Optional.empty();

    @Option(names = "--to-etcd", required = true, paramLabel = "DIR",
            description = "data directory to create for etcd")
    private Path target;

    @Option(names = "--target-version", paramLabel = "X.Y", description = "version of the etcd that"
            + " will use it, 3.4 to 3.7 (default: the version of the cluster)")
    private Optional<String> version = Optional.empty();

    @Mixin
    private final EngineOptions engine = new EngineOptions();

    MigrateCommand(Providers providers, PrintStream err) {
        this.providers = providers;
        this.err = err;
    }

    @Override
    public Integer call() throws IOException {
        Optional<PeerVersion> wanted = version.map(TargetVersion::parse);
        try (StoppedMember member =
                StoppedMember.open(dataDirectory, walDirectory, engine, providers)) {
            PeerVersion written =
                    new EtcdExport(DiskFiles.INSTANCE, member, target).write(wanted);
            ReturnToEtcd.mark(DiskFiles.INSTANCE, member.directory(),
                    target.toAbsolutePath().normalize());
            err.println("wrote " + target + "; continue with etcd " + written
                    + " and the flags of this member, with --data-dir " + target);
        }
        return 0;
    }
}
