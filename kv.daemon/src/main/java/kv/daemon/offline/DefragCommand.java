package kv.daemon.offline;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import kv.api.spi.storage.StorageEngine;
import kv.daemon.backup.EngineOptions;
import kv.daemon.backup.Providers;
import kv.daemon.backup.StoppedDirectory;
import kv.member.storage.DirectoryEngines;
import kv.store.file.DiskFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `kvd defrag`, which frees unused space in the data directory of a stopped member, as
/// in etcdutl.
@Command(name = "defrag", description = "Gives the unused space of a stopped member back to the"
        + " file system.")
final class DefragCommand implements Callable<Integer> {

    private final Providers providers;
    private final PrintStream out;

    @Option(names = "--data-dir", required = true, paramLabel = "DIR",
            description = "data directory, not in use by a server")
    private Path dataDirectory;

    @Option(names = "--wal-dir", paramLabel = "DIR", description = "directory of the log"
            + " (default: in the data directory)")
    private Optional<Path> walDirectory = Optional.empty();

    @Mixin
    private final EngineOptions engine = new EngineOptions();

    DefragCommand(Providers providers, PrintStream out) {
        this.providers = providers;
        this.out = out;
    }

    @Override
    public Integer call() throws IOException {
        try (StoppedDirectory member = StoppedDirectory.open(dataDirectory, walDirectory)) {
            member.provider(engine, providers);
            StoppedMember.requireOwner(dataDirectory);
        }
        try (StoppedDirectory member =
                        StoppedMember.lock(dataDirectory, walDirectory, engine, providers);
                DirectoryEngines engines = DirectoryEngines.open(DiskFiles.INSTANCE,
                        member.directory(), member.provider(engine, providers), engine.options(),
                        member.log())) {
            StorageEngine current = engines.current();
            long before = current.sizes().totalBytes();
            current.defragment();
            out.println(String.format(Locale.ROOT, "Finished defragmenting %s: %,d bytes before,"
                    + " %,d after", dataDirectory, before, current.sizes().totalBytes()));
            return 0;
        }
    }
}
