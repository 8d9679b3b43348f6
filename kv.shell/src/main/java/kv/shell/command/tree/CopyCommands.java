package kv.shell.command.tree;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import kv.client.copy.Outcome;
import kv.client.copy.TreeCopy;
import kv.client.keys.KeySpace;
import kv.client.keys.Separator;
import kv.shell.command.access.Invocation;
import kv.shell.line.TypedBytes;
import kv.shell.render.GoText;
import kv.shell.session.CommandFailure;
import kv.shell.session.ConnectedKeys;
import kv.shell.session.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The commands `cp` and `mv`, which copy or rename keys and folders.
public final class CopyCommands {

    private CopyCommands() {
    }

    /// The command `cp KEY NEW_KEY`.
    @Command(name = "cp", description = {"Copies a key, or all keys of a folder.",
        "After an interruption, the same command completes the copy."},
            footer = "Example: cp -r /app/staging /app/production --dry-run")
    public static final class Copy implements Callable<Integer> {

        private final Invocation kvsh;

        @Parameters(arity = "0..*", paramLabel = "KEY KEY")
        private List<String> arguments = List.of();

        @Mixin
        private SourceOptions sources = new SourceOptions();

        @Mixin
        private WriteOptions writes = new WriteOptions();

        /// @param kvsh the shared flags, connection and streams
        public Copy(Invocation kvsh) {
            this.kvsh = kvsh;
        }

        @Override
        public Integer call() {
            return run(kvsh, sources.copy(kvsh, arguments, false), writes);
        }
    }

    /// The command `mv KEY NEW_KEY`.
    @Command(name = "mv", description = {"Renames a key, or all keys of a folder.",
        "Each key is deleted in the transaction that creates its new name. After an interruption,"
                + " the same command moves the rest."},
            footer = "Example: mv -r /app/staging /app/old")
    public static final class Move implements Callable<Integer> {

        private final Invocation kvsh;

        @Parameters(arity = "0..*", paramLabel = "KEY KEY")
        private List<String> arguments = List.of();

        @Mixin
        private SourceOptions sources = new SourceOptions();

        @Mixin
        private WriteOptions writes = new WriteOptions();

        /// @param kvsh the shared flags, connection and streams
        public Move(Invocation kvsh) {
            this.kvsh = kvsh;
        }

        @Override
        public Integer call() {
            return run(kvsh, sources.copy(kvsh, arguments, true), writes);
        }
    }

    /// The flags that select what to copy.
    static final class SourceOptions {

        @Option(names = {"-r", "--recursive"}, description = "all keys in the folder KEY")
        private boolean folder;

        @Option(names = "--prefix", description = "all keys that start with KEY")
        private boolean prefix;

        private TreeCopy copy(Invocation kvsh, List<String> arguments, boolean move) {
            if (arguments.size() != 2 || folder && prefix) {
                throw Invocation.badArguments((move ? "mv" : "cp")
                        + " needs a key and a new key, and -r or --prefix for many keys");
            }
            UnaryOperator<String> resolve = folder ? kvsh.place()::folder : kvsh.place()::key;
            ByteString from = TypedBytes.of(resolve.apply(arguments.getFirst()));
            ByteString to = TypedBytes.of(resolve.apply(arguments.getLast()));
            boolean single = !folder && !prefix;
            return new TreeCopy(
                    from, prefix ? to : Separator.SLASH.newName(from, to, single), single, move);
        }
    }

    private static int run(Invocation kvsh, TreeCopy copy, WriteOptions writes) {
        try (ConnectedKeys keys = new ConnectedKeys(kvsh.connection())) {
            String obstacle = copy.obstacle(keys);
            if (!obstacle.isEmpty()) {
                throw Invocation.badArguments(obstacle);
            }
            long total = copy.count(keys);
            if (total == 0) {
                throw new CommandFailure(ExitCode.ERROR, missing(copy, keys));
            }
            try (OutcomeReport report = new OutcomeReport(
                    kvsh, copy.move() ? "mv" : "cp", writes, total)) {
                copy.run(keys, writes.options(), report);
                int code = report.end("Existing keys with other values were kept: --overwrite"
                        + " replaces them.");
                // A folder is complete without its locks, but a single key was the whole task.
                return copy.single() && report.count(Outcome.LOCK) > 0
                        ? ExitCode.ERROR.number() : code;
            }
        }
    }

    private static String missing(TreeCopy copy, KeySpace keys) {
        ByteString folder = copy.from().concat(ByteString.copyFromUtf8("/"));
        boolean exists = copy.single()
                && new TreeCopy(folder, copy.to(), false, false).count(keys) > 0;
        return "there is no key " + GoText.quoted(copy.from())
                + (exists ? ", but a folder with this name: use -r" : "");
    }
}
