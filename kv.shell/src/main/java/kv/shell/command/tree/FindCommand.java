package kv.shell.command.tree;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.client.access.ReadableKeys;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySearch;
import kv.client.keys.SearchText;
import kv.shell.command.access.Invocation;
import kv.shell.command.history.MomentArguments;
import kv.shell.flags.ConsistencyOption;
import kv.shell.line.TypedBytes;
import kv.shell.report.Counted;
import kv.shell.report.KeyText;
import kv.shell.report.ListingStream;
import kv.shell.session.ConnectedKeys;
import kv.shell.session.Progress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `find TEXT [PREFIX]`, which searches the names and values of keys.
@Command(name = "find", description = "Lists the keys whose names, or values, contain a text.",
        footer = "Example: find nginx:1.27 /registry/pods/ --values")
final class FindCommand implements Callable<Integer> {

    private final Invocation kvsh;

    @Parameters(arity = "0..*", paramLabel = "TEXT [KEY_PREFIX] [@WHEN]")
    private List<String> arguments = List.of();

    @Option(names = "--values", description = "search the values too; reads all of them")
    private boolean values;

    @Option(names = {"-i", "--ignore-case"}, description = "match upper and lower case alike")
    private boolean ignoreCase;

    @Option(names = {"-E", "--regex"}, description = "TEXT is a regular expression (RE2)")
    private boolean isPattern;

    @Mixin
    private ConsistencyOption consistency = new ConsistencyOption();

    FindCommand(Invocation kvsh) {
        this.kvsh = kvsh;
    }

    @Override
    public Integer call() {
        MomentArguments typed = MomentArguments.of(arguments, 1);
        List<String> names = typed.names();
        if (names.isEmpty() || names.size() > 2) {
            throw Invocation.badArguments("find needs a text, and at most one prefix");
        }
        Predicate<ByteString> matcher = matcher(names.getFirst());
        String prefix = names.size() == 1 ? kvsh.place().prefix() : kvsh.place().key(names.get(1));
        RangeRequest range = KeyRange.prefix(TypedBytes.of(prefix)).request().setKeysOnly(!values)
                .setRevision(typed.revision(kvsh, 0)).build();
        try (var keys = new ConnectedKeys(kvsh.connection(), consistency.serializable())) {
            var readable = new ReadableKeys(keys, kvsh.connection()::readable);
            var search = new KeySearch(readable, range, matcher, _ -> false);
            if (!print(search) && kvsh.interactive()) {
                kvsh.err().println("No match in " + Counted.keys(search.searchedCount())
                        + (values ? "." : ": --values searches the values too."));
            }
            LevelOptions.noteNarrowing(kvsh, readable);
        }
        return 0;
    }

    private Predicate<ByteString> matcher(String text) {
        try {
            return SearchText.matcher(TypedBytes.of(text), ignoreCase, isPattern);
        } catch (IllegalArgumentException e) {
            throw Invocation.badArguments(e.getMessage());
        }
    }

    /// Returns whether any key matches.
    private boolean print(KeySearch search) {
        boolean any = false;
        Progress progress = kvsh.progress();
        try (var listing = new ListingStream(kvsh.format(), kvsh.out(), "key")) {
            while (search.hasMore()) {
                progress.show(() -> "find: " + Counted.keys(search.searchedCount()));
                for (ByteString key : search.next(Integer.MAX_VALUE)) {
                    progress.close();
                    listing.add(KeyText.of(key), key);
                    any = true;
                }
            }
        } finally {
            progress.close();
        }
        return any;
    }
}
