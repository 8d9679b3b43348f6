package kv.shell.command.tree;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import kv.client.access.ReadableKeys;
import kv.client.keys.Level;
import kv.client.keys.Levels;
import kv.shell.command.access.Invocation;
import kv.shell.line.TypedBytes;
import kv.shell.report.Counted;
import kv.shell.report.KeyText;
import kv.shell.report.ListingStream;
import kv.shell.session.ConnectedKeys;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `tree [FOLDER]`, which shows the folders below a folder as a tree.
@Command(name = "tree", description = "Shows the keys and folders below a folder as a tree.",
        footer = "Example: tree /registry/ --depth 2")
public final class TreeCommand implements Callable<Integer> {

    private final Invocation kvsh;

    @Parameters(arity = "0..*", paramLabel = "[FOLDER] [@WHEN]")
    private List<String> arguments = List.of();

    @Option(names = {"-L", "--depth"}, paramLabel = "N", defaultValue = "3",
            description = "levels to show (default: ${DEFAULT-VALUE})")
    private int depth = 3;

    @Option(names = "--limit", paramLabel = "N", defaultValue = "25",
            description = "maximum number of entries of a folder (default: ${DEFAULT-VALUE})")
    private int limit = 25;

    @Mixin
    private LevelOptions options = new LevelOptions();

    /// A line of the tree.
    ///
    /// @param entry empty for the line that stands for the entries beyond the limit
    private record Line(String text, Optional<Level> entry, int level, long keyCount) {

        Line behind(String branch) {
            return new Line(branch + text, entry, level, keyCount);
        }
    }

    /// @param kvsh the shared flags, connection and streams
    public TreeCommand(Invocation kvsh) {
        this.kvsh = kvsh;
    }

    @Override
    public Integer call() {
        arguments = options.names(kvsh, arguments);
        if (arguments.size() > 1 || depth < 1 || limit < 1) {
            throw Invocation.badArguments(
                    "tree needs at most one folder, and a depth and limit above 0");
        }
        String folder = options.prefix(kvsh, arguments.isEmpty() ? "" : arguments.getFirst());
        try (ConnectedKeys keys = options.keys(kvsh);
                ListingStream listing = new ListingStream(
                        kvsh.format(), kvsh.out(), "key", "folder", "level", "keys")) {
            if (listing.simple()) {
                kvsh.out().println(folder.isEmpty() ? "(top)" : folder);
            }
            ReadableKeys readable = new ReadableKeys(keys, kvsh.connection()::readable);
            ByteString prefix = TypedBytes.of(folder);
            list(options.levels(readable, prefix), prefix, 1, line -> print(line, listing));
            LevelOptions.noteNarrowing(kvsh, readable);
        }
        return 0;
    }

    /// Lists the entries of a folder and of the folders in it. The lines below an entry are
    /// collected first, because only then is it known whether the entry is the last one.
    private void list(Levels entries, ByteString folder, int level, Consumer<Line> lines) {
        for (int i = 0; entries.hasNext(); i++) {
            if (i == limit) {
                lines.accept(
                        new Line("└── ... and more: --limit shows them", Optional.empty(), 0, 0));
                return;
            }
            Level entry = entries.next();
            boolean opened = entry.folder() && level < depth;
            List<Line> below = new ArrayList<>();
            if (opened) {
                list(entries.open(entry), entry.name(), level + 1, below::add);
            }
            long count = entries.countLatest();
            boolean last = !entries.hasNext();
            lines.accept(new Line((last ? "└── " : "├── ")
                    + KeyText.of(entry.name().substring(folder.size()))
                    + (entry.folder() && !opened ? " (" + Counted.keys(count) + ")" : ""),
                    Optional.of(entry), level, count));
            below.forEach(line -> lines.accept(line.behind(last ? "    " : "│   ")));
        }
    }

    private void print(Line line, ListingStream listing) {
        if (line.entry().isPresent()) {
            Level entry = line.entry().get();
            listing.add(line.text(), entry.name(), entry.folder(), line.level(), line.keyCount());
        } else if (listing.simple()) {
            kvsh.out().println(line.text());
        }
    }
}
