package kv.daemon.offline;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import kv.daemon.backup.Providers;
import kv.daemon.backup.TextTable;
import kv.store.bolt.BoltFile;
import kv.store.bolt.BoltRows;
import kv.store.engine.KvHash;
import kv.store.file.DiskFiles;
import kv.store.file.EtcdGuard;
import kv.store.mvcc.StateSnapshot;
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
    private final EngineOptions engine = new EngineOptions();

    /// The output formats of etcdutl.
    enum Form { SIMPLE, FIELDS, JSON, TABLE }

    HashKvCommand(Providers providers, PrintStream out) {
        this.providers = providers;
        this.out = out;
    }

    @Override
    public Integer call() throws IOException {
        out.println(text(hash()));
        return 0;
    }

    private KvHash hash() throws IOException {
        Path database = path.resolve("member/snap/db");
        if (Files.isDirectory(path) && !EtcdGuard.databaseIn(DiskFiles.INSTANCE, path)) {
            try (StoppedMember member =
                    StoppedMember.open(path, Optional.empty(), engine, providers)) {
                return StateSnapshot.hashKv(member.engine(), revision);
            }
        }
        try (BoltFile file = BoltFile.open(
                DiskFiles.INSTANCE, Files.isDirectory(path) ? database : path)) {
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
