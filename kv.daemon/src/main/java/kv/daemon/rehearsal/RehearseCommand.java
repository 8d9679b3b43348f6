package kv.daemon.rehearsal;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import kv.api.process.ResourceShortage;
import kv.api.spi.storage.Capability;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.StorageProvider;
import kv.daemon.backup.CommandErrors;
import kv.daemon.backup.EngineOptions;
import kv.daemon.backup.Providers;
import kv.member.config.RefusedStart;
import kv.member.config.StorageConfig;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command line of `kvd rehearse`, with its errors and exit codes. Used by one thread.
@Command(name = RehearseCommand.NAME, sortOptions = false,
        customSynopsis = "kvd rehearse SNAPSHOT [--later FILE --wal-dir DIR] [flags]",
        description = "Tries kvd offline on copies of etcd's files. Imports a snapshot, converts it"
                + " back, compares, and shows what the data needs. With --later and --wal-dir, also"
                + " replays etcd's log, and compares with etcd's result. Uses no network, changes"
                + " no input, and prints no key, value or user name.",
        footer = "The exit code is 0 if all is equal, 4 for a difference, and 1 after an error.")
public final class RehearseCommand implements Callable<Integer> {

    /// The name of the command.
    public static final String NAME = "rehearse";

    private static final int EXIT_EQUAL = 0;
    private static final int EXIT_ERROR = 1;
    private static final int EXIT_DIFFERENT = 4;

    private final Providers providers;
    private final PrintStream out;
    private final PrintStream err;

    @Parameters(paramLabel = "SNAPSHOT", description = "file of etcdctl snapshot save")
    private Path snapshot;

    @Option(names = "--later", paramLabel = "FILE",
            description = "a later snapshot of the same cluster")
    private Optional<Path> later = Optional.empty();

    @Option(names = "--wal-dir", paramLabel = "DIR",
            description = "copy of etcd's member/wal, made after the later snapshot")
    private Optional<Path> walDirectory = Optional.empty();

    @Mixin
    private final EtcdOptions etcd = new EtcdOptions();

    @Option(names = "--work-dir", paramLabel = "DIR", description = "existing directory for"
            + " temporary copies of the data (default: the temporary directory)")
    private Path workParent = Path.of(System.getProperty("java.io.tmpdir"));

    @Option(names = "--storage-engine", paramLabel = "NAME",
            description = "storage engine to try (default: " + StorageConfig.DEFAULT_ENGINE + ")")
    private String engineName = StorageConfig.DEFAULT_ENGINE;

    @Mixin
    private final EngineOptions engineOptions = new EngineOptions();

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "show this help")
    private boolean help;

    private RehearseCommand(Providers providers, PrintStream out, PrintStream err) {
        this.providers = providers;
        this.out = out;
        this.err = err;
    }

    /// Creates the command.
    ///
    /// @param out receives the report
    /// @param err receives progress and errors
    public static CommandLine create(Providers providers, PrintStream out, PrintStream err) {
        var command = new CommandLine(new RehearseCommand(providers, out, err));
        CommandErrors.explainOn(err, command);
        return command;
    }

    @Override
    public Integer call() {
        try {
            return rehearse() ? EXIT_EQUAL : EXIT_DIFFERENT;
        } catch (IOException | RuntimeException | Error failure) {
            err.println("Error: " + describeWithoutData(failure));
            return EXIT_ERROR;
        }
    }

    private boolean rehearse() throws IOException {
        if (later.isPresent() != walDirectory.isPresent()) {
            throw new RehearsalRefusal("a replay needs both --later and --wal-dir",
                    "give both flags, or neither");
        }
        etcd.check();
        try (var work = new WorkDirectory(workParent, err);
                StorageEngine engine = openEngine(work)) {
            EtcdSnapshot first = EtcdSnapshot.read(snapshot, err);
            Optional<LogInterval> interval = later.isEmpty() ? Optional.empty() : Optional.of(
                    new LogInterval(first, EtcdSnapshot.read(later.get(), err),
                            walDirectory.get()));
            return new Rehearsal(engine, work, etcd, out, err).run(first, interval);
        }
    }

    private StorageEngine openEngine(WorkDirectory work) throws IOException {
        StorageProvider provider = engineOptions.provider(engineName, providers);
        if (!provider.capabilities().contains(Capability.DURABLE)) {
            throw new RehearsalRefusal("storage engine " + engineName + " does not store its data"
                    + " on disk", "choose another --storage-engine");
        }
        try {
            return provider.open(
                    Files.createDirectory(work.resolve("engine")), engineOptions.options());
        } catch (StorageException failure) { // the engine has no data yet that it could quote
            throw new RehearsalRefusal(failure.getMessage(),
                    "check --storage-option and --work-dir");
        }
    }

    private String describeWithoutData(Throwable failure) {
        Optional<ResourceShortage> shortage = ResourceShortage.in(failure);
        return switch (failure) {
            case RehearsalRefusal refusal -> refusal.getMessage();
            case RefusedStart refusal -> refusal.reason();
            case Throwable _ when shortage.isPresent() -> "the system has denied a resource to the"
                    + " rehearsal in " + workParent + ". Next: " + shortage.get().nextStep();
            default -> "kvd has failed on these files with " + failure.getClass().getName() + " at "
                    + Stream.of(failure.getStackTrace()).limit(3).toList() + ". The message is"
                    + " withheld, because it may quote data. Next: check the snapshots with"
                    + " kvd verify; if they are intact, report this output.";
        };
    }
}
