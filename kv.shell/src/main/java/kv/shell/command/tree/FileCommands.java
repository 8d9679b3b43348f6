package kv.shell.command.tree;

import com.google.protobuf.ByteString;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import kv.api.process.DurableFile;
import kv.api.text.TextFileReader;
import kv.client.copy.Export;
import kv.client.copy.ExportReader;
import kv.client.copy.Import;
import kv.client.copy.ImportFile;
import kv.client.copy.ImportFile.TtlUse;
import kv.client.copy.Leases;
import kv.client.copy.RecordEncoding;
import kv.client.file.PrivateFile;
import kv.client.keys.KeySpace;
import kv.client.keys.PagedRange;
import kv.shell.command.access.Invocation;
import kv.shell.command.history.MomentArguments;
import kv.shell.flags.ConsistencyOption;
import kv.shell.line.TypedBytes;
import kv.shell.render.GoText;
import kv.shell.report.Counted;
import kv.shell.report.ListingStream;
import kv.shell.session.CommandFailure;
import kv.shell.session.ConnectedKeys;
import kv.shell.session.ExitCode;
import kv.shell.session.Progress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The commands `export` and `import`, which write keys to a file and put them back.
public final class FileCommands {

    private FileCommands() {
    }

    /// The command `export [PREFIX [FILE]]`.
    @Command(name = "export", description = {
        "Writes all keys that start with PREFIX to a file, or prints them. The file has a JSON"
                + " object for each key. An object can span several lines; for JSON Lines, use"
                + " get --prefix -w jsonl.",
        "All keys have the values of one revision."},
            footer = "Example: export /app/ app.json")
    public static final class Save implements Callable<Integer> {

        private final Invocation kvsh;

        @Parameters(arity = "0..*", paramLabel = "[KEY_PREFIX] [FILE] [@WHEN]")
        private List<String> arguments = List.of();

        @Option(names = "--rev", paramLabel = "REVISION", description = "read at this revision")
        private long revision;

        @Mixin
        private ConsistencyOption consistency = new ConsistencyOption();

        /// @param kvsh the shared flags, connection and streams
        public Save(Invocation kvsh) {
            this.kvsh = kvsh;
        }

        @Override
        public Integer call() {
            MomentArguments typed = MomentArguments.of(arguments, 0);
            revision = typed.revision(kvsh, revision);
            arguments = typed.names();
            if (arguments.size() > 2) {
                throw Invocation.badArguments("export needs a prefix and a file");
            }
            ByteString prefix = TypedBytes.of(
                    kvsh.place().key(arguments.isEmpty() ? "" : arguments.getFirst()));
            try (ConnectedKeys keys =
                    new ConnectedKeys(kvsh.connection(), consistency.serializable())) {
                if (arguments.size() < 2 || arguments.getLast().equals(InputFile.STANDARD_STREAM)) {
                    write(keys, prefix, kvsh.out());
                    return 0;
                }
                Path file = Path.of(arguments.getLast());
                long count = PrivateFile.write(file, channel -> {
                    Writer out = new BufferedWriter(new OutputStreamWriter(
                            DurableFile.syncingStream(channel), StandardCharsets.UTF_8));
                    long written = write(keys, prefix, out);
                    if (written == 0 && holdsSomethingElse(file, prefix)) {
                        throw new IOException("no key begins with " + GoText.quoted(prefix)
                                + ", so the file was kept: check the prefix, or remove the file");
                    }
                    out.flush();
                    return written;
                });
                report(file, count);
            } catch (IOException e) {
                throw failed(arguments.getLast(), e);
            }
            return 0;
        }

        /// If the file is an earlier export of the same prefix, that is not mistyped.
        private static boolean holdsSomethingElse(Path file, ByteString prefix) throws IOException {
            if (!Files.isRegularFile(file) || Files.size(file) == 0) {
                return false;
            }
            try (InputStream text = Files.newInputStream(file)) {
                ExportReader earlier = new ExportReader(TextFileReader.of(text));
                return !earlier.prefix().equals(prefix) && earlier.next().isPresent();
            } catch (IOException noExport) {
                return true;
            }
        }

        private void report(Path file, long count) {
            try (ListingStream listing =
                    new ListingStream(kvsh.format(), kvsh.out(), "file", "keys")) {
                listing.add(Counted.keys(count) + " written to " + file, file, count);
            }
        }

        private long write(KeySpace keys, ByteString prefix, Appendable out)
                throws IOException {
            PagedRange range = new PagedRange(keys, prefix, revision);
            Leases leases = new ConnectedLeases(kvsh.connection());
            Export export = new Export(out, (consistency.serializable()
                    ? new LeaderlessLeases(leases, kvsh.err()) : leases)::ttl);
            export.begin(prefix, range.revision(), range.cluster());
            long written = 0;
            try (Progress progress = kvsh.progress()) {
                while (range.hasNext()) {
                    export.add(range.next());
                    written++;
                    if (out != kvsh.out()) {
                        progress.show("export", written, range.total());
                    }
                }
            }
            export.end();
            return written;
        }
    }

    /// The command `import FILE`.
    @Command(name = "import", description = {
        "Puts the keys of a file that export, get -w json or consul kv export has written."
                + " The FILE - is the standard input.",
        "Existing keys with other values are kept. After an interruption, the same command"
                + " completes the import."},
            footer = "Example: import app.json --dry-run")
    public static final class Load implements Callable<Integer> {

        private final Invocation kvsh;

        @Parameters(arity = "0..*", paramLabel = "FILE")
        private List<String> arguments = List.of();

        @Option(names = "--no-leases", description = "put all keys without a lease")
        private boolean permanent;

        @Option(names = "--update", description = "in the cluster of the export: write the keys"
                + " that nobody has changed or deleted since")
        private boolean update;

        @Option(names = "--apply-ttl",
                description = "let a key with a field ttl expire after that time")
        private boolean applyTtl;

        @Mixin
        private EncodingOptions encoding = new EncodingOptions();

        @Mixin
        private WriteOptions writes = new WriteOptions();

        /// @param kvsh the shared flags, connection and streams
        public Load(Invocation kvsh) {
            this.kvsh = kvsh;
        }

        @Override
        public Integer call() {
            if (arguments.size() != 1) {
                throw Invocation.badArguments("import needs one file");
            }
            if (update && writes.options().replaceUpTo() != 0) {
                throw Invocation.badArguments("use either --update, which keeps later changes and"
                        + " deletions, or --overwrite, which undoes them");
            }
            TtlUse ttlUse = TtlUse.chosen(applyTtl, permanent).orElseThrow(
                    () -> Invocation.badArguments("use either --apply-ttl or --no-leases"));
            Optional<RecordEncoding> stated = encoding.stated();
            try (InputFile input = InputFile.open(kvsh, arguments.getFirst())) {
                var file = new ImportFile(input.source(), stated, ttlUse);
                int code = put(file);
                // After the report is closed, so that a terminal shows no warning inside its JSON.
                file.warnings().forEach(warning -> kvsh.err().println("Warning: " + warning));
                return code;
            } catch (IOException e) {
                throw failed(arguments.getFirst(), e);
            }
        }

        private int put(ImportFile file) throws IOException {
            try (OutcomeReport report = new OutcomeReport(kvsh, "import", writes, file.keyCount());
                    ConnectedKeys keys = new ConnectedKeys(kvsh.connection())) {
                var load = new Import(keys, new ConnectedLeases(kvsh.connection()),
                        writes.options(), permanent, report);
                if (update) {
                    load.update(file, keys);
                } else {
                    load.run(file);
                }
                return report.end("Existing keys with other values were kept: --overwrite"
                        + " replaces all, --update those that have not changed since the export.");
            }
        }
    }

    /// Creates the error for a file that cannot be read or written.
    static CommandFailure failed(String file, IOException e) {
        String name = file.equals(InputFile.STANDARD_STREAM) ? "standard input" : file;
        return new CommandFailure(ExitCode.ERROR,
                (e instanceof FileSystemException ? "" : name + ": ") + CommandFailure.describe(e));
    }
}
