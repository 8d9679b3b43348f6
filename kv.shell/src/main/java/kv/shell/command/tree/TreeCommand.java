package kv.shell.command.tree;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.concurrent.Callable;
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
            print(prefix, "", 1, options.levels(readable, prefix), listing);
            LevelOptions.noteNarrowing(kvsh, readable);
        }
        return 0;
    }

    /// Prints the entries of a folder and of the folders in it.
    ///
    /// @param branches the lines left of all entries
    private void print(ByteString folder, String branches, int level, Levels entries,
            ListingStream listing) {
        for (int i = 0; entries.hasNext(); i++) {
            if (i == limit) {
                if (listing.simple()) {
                    kvsh.out().println(branches + "└── ... and more: --limit shows them");
                }
                return;
            }
            Level entry = entries.next();
            boolean opened = entry.folder() && level < depth;
            Levels.Extent extent = opened ? entries.measureLatest()
                    : new Levels.Extent(entries.countLatest(), !entries.hasNext());
            long count = extent.keyCount();
            boolean last = extent.last();
            listing.add(branches + (last ? "└── " : "├── ")
                    + KeyText.of(entry.name().substring(folder.size()))
                    + (entry.folder() && !opened ? " (" + Counted.keys(count) + ")" : ""),
                    entry.name(), entry.folder(), level, count);
            if (opened) {
                print(entry.name(), branches + (last ? "    " : "│   "), level + 1,
                        entries.open(entry), listing);
            }
        }
    }
}
