package kv.daemon.offline;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import kv.daemon.backup.Providers;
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
        try (StoppedMember member =
                StoppedMember.open(dataDirectory, walDirectory, engine, providers)) {
            long before = member.engine().sizes().totalBytes();
            member.engine().defragment();
            out.println(String.format(Locale.ROOT, "Finished defragmenting %s: %,d bytes before,"
                    + " %,d after", dataDirectory, before, member.engine().sizes().totalBytes()));
            return 0;
        }
    }
}
