package kv.shell.command.tree;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.copy.FileMatch;
import kv.client.copy.ImportFile;
import kv.client.copy.ImportFile.TtlUse;
import kv.client.copy.RecordEncoding;
import kv.client.diff.Difference;
import kv.client.diff.TreeDiff;
import kv.client.diff.TreeDiff.Tree;
import kv.client.history.ValueAtRevision;
import kv.client.keys.KeySpace;
import kv.client.keys.PagedRange;
import kv.shell.command.access.Invocation;
import kv.shell.command.bulk.MakeMirrorCommand.DestinationOptions;
import kv.shell.command.history.MomentArguments;
import kv.shell.line.TypedBytes;
import kv.shell.session.CommandFailure;
import kv.shell.session.ConnectedKeys;
import kv.shell.session.Connection;
import kv.shell.session.ExitCode;
import kv.shell.session.Login;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `diff`, which compares keys, folders, revisions and files.
@Command(name = "diff", description = {
    "Compares two keys or two folders, or one at two revisions, in a file or in another cluster.",
    "Prints the lines that differ. The exit code is 1 if there are any."},
        footer = {"Examples:", "  diff /app/a /app/b", "  diff /app/a @12 @15",
            "  diff /app/ @10m", "  diff /staging/ /production/", "  diff --file app.json",
            "  diff /app/ --dest http://10.0.0.2:2379"})
public final class DiffCommand implements Callable<Integer> {

    private final Invocation kvsh;

    @Parameters(arity = "0..*", paramLabel = "KEY [KEY] [@REVISION]")
    private List<String> arguments = List.of();

    @Option(names = "--file", paramLabel = "FILE",
            description = "compare a file that import reads with the current keys")
    private String file;

    @Mixin
    private EncodingOptions encoding = new EncodingOptions();

    @Option(names = "--names-only", description = "print only which keys differ")
    private boolean namesOnly;

    @Option(names = "--dest", paramLabel = "URL",
            description = "compare with the same keys of another cluster")
    private String other;

    @Mixin
    private DestinationOptions destination = new DestinationOptions();

    /// A key or folder of a cluster at a revision.
    ///
    /// @param keys the keys of the cluster
    /// @param name the key, or the beginning of all keys of the folder
    /// @param revision the revision to read; 0 for the current one
    /// @param title describes it in the output
    private record Side(KeySpace keys, String name, long revision, String title) {

        boolean isFolder() {
            return name.isEmpty() || name.endsWith("/");
        }

        /// Returns the folder that the user means if there is no such key.
        Side folder() {
            return isFolder() ? this : new Side(keys, name + "/", revision,
                    name + "/" + title.substring(name.length()));
        }

        Tree tree() {
            ByteString prefix = TypedBytes.of(name);
            return new Tree(new PagedRange(keys, prefix, revision), prefix);
        }

        /// Reads the key; the default instance if it is missing.
        KeyValue read() {
            return ValueAtRevision.read(keys, TypedBytes.of(name), revision)
                    .orElse(KeyValue.getDefaultInstance());
        }
    }

    /// @param kvsh the shared flags, connection and streams
    public DiffCommand(Invocation kvsh) {
        this.kvsh = kvsh;
    }

    @Override
    public Integer call() {
        Optional<Login> user = other == null ? Optional.empty() : destination.login(kvsh);
        try (ConnectedKeys keys = new ConnectedKeys(kvsh.connection())) {
            boolean equal;
            if (file != null) {
                equal = compareFile(keys);
            } else if (other == null) {
                equal = compare(sides(keys, keys));
            } else {
                try (Connection there = kvsh.connection().to(
                        destination.url(other), destination.certificates(), user);
                        ConnectedKeys others = new ConnectedKeys(there)) {
                    equal = compare(sides(keys, others));
                }
            }
            return equal ? 0 : ExitCode.ERROR.number();
        }
    }

    /// Returns whether two keys or folders are equal.
    private boolean compare(List<Side> sides) {
        Side from = sides.getFirst();
        Side to = sides.getLast();
        KeyValue first = from.isFolder() ? KeyValue.getDefaultInstance() : from.read();
        KeyValue second = to.isFolder() ? KeyValue.getDefaultInstance() : to.read();
        if (first.getKey().isEmpty() && second.getKey().isEmpty()) {
            return compareFolders(from.folder(), to.folder());
        }
        try (DifferencePrinter printer =
                new DifferencePrinter(kvsh, namesOnly, from.title(), to.title())) {
            if (!first.getValue().equals(second.getValue())
                    || first.getKey().isEmpty() != second.getKey().isEmpty()) {
                printer.accept(new Difference(ByteString.EMPTY, first, second));
            }
            return printer.count() == 0;
        }
    }

    private boolean compareFolders(Side from, Side to) {
        Tree first = from.tree();
        Tree second = to.tree();
        if (!first.keys().hasNext() && !second.keys().hasNext()) {
            throw new CommandFailure(ExitCode.ERROR,
                    "there is no key or folder " + arguments.getFirst());
        }
        try (DifferencePrinter printer =
                new DifferencePrinter(kvsh, namesOnly, from.title(), to.title())) {
            TreeDiff.compare(first, second, printer);
            return printer.count() == 0;
        }
    }

    /// Returns what the user wants to compare.
    ///
    /// @param there the keys of the second cluster; the same as `here` if there is none
    private List<Side> sides(KeySpace here, KeySpace there) {
        MomentArguments typed = MomentArguments.of(arguments, 1);
        List<String> names = typed.names();
        List<Long> revisions = typed.revisions(kvsh);
        boolean valid = here == there
                ? names.size() == 1 && (revisions.size() == 1 || revisions.size() == 2)
                        || names.size() == 2 && revisions.size() <= 1
                : (names.size() == 1 || names.size() == 2) && revisions.isEmpty();
        if (!valid) {
            throw Invocation.badArguments("diff needs two keys, a key and one or two revisions such"
                    + " as @12, or --dest and a key");
        }
        long first = revisions.isEmpty() ? 0 : revisions.getFirst();
        long second = revisions.size() == 2 ? revisions.getLast() : names.size() == 2 ? first : 0;
        return List.of(side(here, names.getFirst(), first, ""),
                side(there, names.getLast(), second, here == there ? "" : " of " + other));
    }

    private Side side(KeySpace keys, String typed, long revision, String cluster) {
        String name = kvsh.place().key(typed);
        return new Side(keys, name, revision,
                name + (revision == 0 ? "" : " @" + revision) + cluster);
    }

    private boolean compareFile(KeySpace keys) {
        if (arguments.size() > 1) {
            throw Invocation.badArguments("diff --file needs at most one prefix");
        }
        Optional<RecordEncoding> stated = encoding.stated();
        try (InputFile input = InputFile.open(kvsh, file)) {
            var records = new ImportFile(input.source(), stated, TtlUse.IGNORE);
            FileMatch match = arguments.isEmpty() ? FileMatch.of(records)
                    : FileMatch.of(records, TypedBytes.of(kvsh.place().key(arguments.getFirst())));
            String name = TypedBytes.text(match.inCluster());
            Side now = new Side(keys, name, 0, name.isEmpty() ? "the cluster" : name);
            try (DifferencePrinter printer =
                    new DifferencePrinter(kvsh, namesOnly, file, now.title())) {
                TreeDiff.compare(new Tree(records.sortedKeys(match.inFile()), match.inFile()),
                        now.tree(), printer);
                return printer.count() == 0;
            }
        } catch (IOException e) {
            throw FileCommands.failed(file, e);
        } catch (UncheckedIOException e) {
            throw FileCommands.failed(file, e.getCause());
        }
    }
}
