package kv.shell.command.analysis;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.concurrent.Callable;
import kv.api.text.SizeText;
import kv.client.keys.PagedRange;
import kv.client.usage.FolderSpaceUsage;
import kv.client.usage.LevelUsage;
import kv.client.usage.LevelUsage.Usage;
import kv.shell.command.access.Invocation;
import kv.shell.command.tree.LevelOptions;
import kv.shell.report.Counted;
import kv.shell.report.KeyText;
import kv.shell.report.ListingStream;
import kv.shell.session.ConnectedKeys;
import kv.shell.session.Progress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `du [PREFIX]`, which adds up the keys and bytes of each folder.
@Command(name = "du", description = {
    "Prints the number of keys and the bytes of each folder below PREFIX, and their sum.",
    "Bytes are those of keys and current values. Reads all of them."},
        footer = {"Examples:", "  du /registry/ --depth 2", "  du --history"})
public final class UsageCommand implements Callable<Integer> {

    private final Invocation kvsh;

    @Parameters(arity = "0..*", paramLabel = "[KEY_PREFIX] [@WHEN]")
    private List<String> arguments = List.of();

    @Option(names = {"-L", "--depth"}, paramLabel = "N", defaultValue = "1",
            description = "levels of folders to print (default: ${DEFAULT-VALUE})")
    private int depth = 1;

    @Option(names = "--history", description = "also the bytes of replaced and deleted values,"
            + " which a compaction removes; reads all of those too")
    private boolean history;

    @Mixin
    private LevelOptions options = new LevelOptions();

    /// @param kvsh the shared flags, connection and streams
    public UsageCommand(Invocation kvsh) {
        this.kvsh = kvsh;
    }

    @Override
    public Integer call() {
        if (depth < 0) {
            throw Invocation.badArguments("--depth must be at least 0");
        }
        ByteString prefix = Prefixes.of(kvsh, "du", options.names(kvsh, arguments));
        if (!history) {
            printValues(prefix);
        } else if (options.revision() == 0) {
            new SpacePrinter(kvsh).print(readSpace(prefix));
        } else {
            throw Invocation.badArguments("du --history takes no revision or time");
        }
        return 0;
    }

    private FolderSpaceUsage readSpace(ByteString prefix) {
        try (Progress progress = kvsh.progress()) {
            return kvsh.connection().read(false, caller -> FolderSpaceUsage.read(caller,
                    new FolderSpaceUsage.Scope(prefix, options.separator(), depth),
                    bytes -> progress.show(() -> "du: " + SizeText.brief(bytes))));
        }
    }

    private void printValues(ByteString prefix) {
        Progress progress = kvsh.progress();
        try (ConnectedKeys keys = options.keys(kvsh);
                ListingStream listing = new ListingStream(
                        kvsh.format(), kvsh.out(), "prefix", "keys", "bytes")) {
            LevelUsage usage = new LevelUsage(prefix, options.separator(), depth, level -> {
                progress.close();
                listing.add(line(level), level.name(), level.keys(), level.bytes());
            });
            PagedRange range = new PagedRange(keys, prefix, options.revision());
            for (long done = 0; range.hasNext(); done++) {
                usage.add(range.next());
                progress.show("du", done, range.total());
            }
            usage.end();
            if (kvsh.interactive() && listing.simple() && prefix.isEmpty()) {
                kvsh.err().println("These are the current values: --history adds earlier ones.");
            }
        } finally {
            progress.close();
        }
    }

    private static String line(Usage usage) {
        return String.format("%8s %15s  %s", SizeText.brief(usage.bytes()),
                Counted.keys(usage.keys()),
                usage.name().isEmpty() ? "(all)" : KeyText.of(usage.name()));
    }
}
