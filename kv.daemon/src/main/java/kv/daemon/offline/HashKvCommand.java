package kv.daemon.offline;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import kv.api.spi.storage.StorageEngine;
import kv.daemon.backup.EngineOptions;
import kv.daemon.backup.Providers;
import kv.daemon.backup.StateOptions;
import kv.daemon.backup.StoppedDirectory;
import kv.daemon.backup.output.TextTable;
import kv.member.storage.ReadOnlyEngine;
import kv.store.bolt.BoltFile;
import kv.store.bolt.BoltRows;
import kv.store.engine.KvHash;
import kv.store.file.DiskFiles;
import kv.store.file.EtcdGuard;
import kv.store.mvcc.StateSnapshot;
import kv.store.wal.WalDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `kvd hashkv`, which prints the hash of all keys, as in etcdutl. Also accepts the
/// data directory of a stopped member of kvd or etcd.
@Command(name = "hashkv", description = "Prints the hash of all keys and their history, which is"
        + " the same on all members and in etcd.")
final class HashKvCommand implements Callable<Integer> {

    private static final List<String> HEADINGS =
            List.of("HASH", "HASH REVISION", "COMPACT REVISION");

    private final Providers providers;
    private final PrintStream out;
    private final PrintStream err;

    @Parameters(paramLabel = "PATH", description = "a database file, such as a snapshot, or the"
            + " data directory of a stopped member")
    private Path path;

    @Option(names = "--rev", defaultValue = "0", paramLabel = "N",
            description = "newest revision to include (default: the newest of all)")
    private long revision;

    @Option(names = {"-w", "--write-out"}, paramLabel = "FORMAT", defaultValue = "simple",
            description = "simple, fields, json or table (default: ${DEFAULT-VALUE})")
    private Form form = Form.SIMPLE;

    @Mixin
    private final StateOptions state = new StateOptions();

    @Mixin
    private final EngineOptions engine = new EngineOptions();

    /// The output formats of etcdutl.
    enum Form { SIMPLE, FIELDS, JSON, TABLE }

    HashKvCommand(Providers providers, PrintStream out, PrintStream err) {
        this.providers = providers;
        this.out = out;
        this.err = err;
    }

    @Override
    public Integer call() throws IOException {
        out.println(text(hash()));
        return 0;
    }

    private KvHash hash() throws IOException {
        if (!Files.isDirectory(path)) {
            return hash(path);
        }
        try (StoppedDirectory member = StoppedDirectory.open(path, state.walDirectory())) {
            if (member.isEtcdDirectory()) {
                return hash(member.database());
            }
            try (ReadOnlyEngine stored = member.engine(engine, providers)) {
                return StateSnapshot.hashKv(rows(stored.engine(), member.log()), revision);
            }
        }
    }

    private StorageEngine rows(StorageEngine stored, WalDirectory log) {
        if (log.holdsLog() || state.walDirectory().isPresent()) {
            return state.read(stored, log, err).rows();
        }
        err.println("warning: " + log.path() + " contains no log, so after a crash the newest"
                + " changes are missing; name the log with --wal-dir");
        return stored;
    }

    private KvHash hash(Path database) throws IOException {
        EtcdGuard.refuseAsDatabase(DiskFiles.INSTANCE, database);
        try (BoltFile file = BoltFile.open(DiskFiles.INSTANCE, database)) {
            return StateSnapshot.hashKv(new BoltRows(file), revision);
        }
    }

    private String text(KvHash hash) {
        List<String> cells = List.of(Integer.toUnsignedString(hash.hash()),
                String.valueOf(hash.revision()), String.valueOf(hash.compactRevision()));
        return switch (form) {
            case SIMPLE -> String.join(", ", cells);
            case FIELDS -> "\"Hash\" : " + cells.get(0) + "\n\"Hash revision\" : " + cells.get(1)
                    + "\n\"Compact revision\" : " + cells.get(2);
            case JSON -> "{\"hash\":" + cells.get(0) + ",\"hashRevision\":" + cells.get(1)
                    + ",\"compactRevision\":" + cells.get(2) + "}";
            case TABLE -> TextTable.of(HEADINGS, cells);
        };
    }
}
