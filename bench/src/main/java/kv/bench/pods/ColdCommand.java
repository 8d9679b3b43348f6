package kv.bench.pods;

import java.io.IOException;
import java.nio.file.Files;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import kv.api.spi.client.ClientTls;
import kv.bench.contest.Contest;
import kv.bench.contest.ServerProcess;
import kv.bench.process.DiskReads;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The command `bench cold`, which measures large reads with and without the page cache.
@Command(
        name = "cold",
        description = "Compares the work of one member that reads much, with its files in the page"
                + " cache and without.",
        mixinStandardHelpOptions = true,
        defaultValueProvider = Contest.OnceOnDisk.class,
        sortOptions = false,
        showDefaultValues = true)
public final class ColdCommand implements Callable<Integer> {

    @Option(names = "--only", split = ",", paramLabel = "GROUP",
            description = "Groups of rows, separated by commas.",
            defaultValue = "files,verify,start,snapshot,hash,list,watch,gets,defrag")
    private Set<ColdTrial.Group> groups;

    @Option(names = "--keys", description = "Number of keys.", defaultValue = "60000")
    private int keys;

    @Option(names = "--val-size", description = "Bytes of a value.", defaultValue = "6000")
    private int valueBytes;

    @Option(names = "--compressible", description = "Only a fifth of a value is random, as in the"
            + " load of pods. Otherwise all of it is.")
    private boolean compressible;

    @Option(names = "--mix", description = "So many times after the filling, a random half of the"
            + " keys is updated, and the history before that is compacted.")
    private int mixes;

    @Option(names = "--engine", description = "kvd's storage engine.", defaultValue = "rocksdb")
    private String engine;

    @Option(names = "--storage-option", description = "Settings of that engine. A large cache"
            + " would keep it warm.", defaultValue = "cache-size=8m")
    private String storageOption;

    @Option(names = "--cache", description = "A cold run evicts the files again whenever it has"
            + " read so many MB from the disk; 0 for never.")
    private int cacheMb;

    @Option(names = "--warmups", description = "Unmeasured runs of each kind of request, for the"
            + " compilers.", defaultValue = "1")
    private int warmUps;

    @Mixin
    private Contest contest;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (keys < 2 || valueBytes < 1) {
            throw new IllegalArgumentException("at least two keys with values are needed");
        }
        CommandLine command = spec.commandLine();
        return contest.run(command.getOut(), command.getErr(), this::run);
    }

    private void run(Contest.Turn turn) throws IOException, InterruptedException {
        DiskReads disk = DiskReads.of(Files.createDirectory(turn.directory()));
        Set<ColdTrial.Group> selected = EnumSet.copyOf(groups);
        try (var server = new ServerProcess(turn.binary(), turn.directory());
                var connections =
                        new ApiServerConnections(List.of(server.endpoint()), ClientTls.NONE)) {
            if (contest.isPeer(turn)) {
                selected.remove(ColdTrial.Group.VERIFY);
            } else {
                server.addFlags("--storage-engine", engine, "--storage-option", storageOption,
                        "--verify-files-interval=0s");
            }
            server.start();
            var client = new BulkClient(connections, keys, valueBytes, compressible);
            client.fill(mixes, turn.progress());
            var meter = new ColdMeter(turn, server.dataDirectory(), disk, cacheMb * 1_000_000L,
                    !contest.isPeer(turn) && !engine.equals("rocksdb"));
            new ColdTrial(turn, server, client, meter, warmUps).run(selected);
        }
        Contest.wipe(turn.directory());
    }
}
