package kv.shell.command.history;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.concurrent.Callable;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.client.history.FolderHistory;
import kv.client.history.KeyHistory;
import kv.client.history.RevisionPeriod;
import kv.client.keys.KeyRange;
import kv.shell.command.access.Invocation;
import kv.shell.session.Progress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `log KEY`, which lists the changes of a key or folder, the newest first.
@Command(name = "log", description = {
    "Lists the changes of a key or folder since the last compaction, the newest first.",
    "With @FROM and @TO, which are revisions or times, only those between them."},
        footer = {"Examples:", "  log /app/replicas", "  log /app/ @10m",
            "  log /app/ --deletions"})
public final class LogCommand implements Callable<Integer> {

    private final Invocation kvsh;

    @Parameters(arity = "0..*", paramLabel = "KEY [@FROM [@TO]]")
    private List<String> arguments = List.of();

    @Mixin
    private KeySelection selection = new KeySelection();

    @Option(names = "--limit", paramLabel = "N", defaultValue = "20",
            description = "maximum number of changes (default: ${DEFAULT-VALUE})")
    private int limit;

    @Option(names = "--deletions", description = "only revisions that have deleted keys")
    private boolean deletions;

    /// @param kvsh the shared flags, connection and streams
    public LogCommand(Invocation kvsh) {
        this.kvsh = kvsh;
    }

    @Override
    public Integer call() {
        MomentArguments typed = MomentArguments.of(arguments, 1);
        typed.warnOfRangeEnd(kvsh, arguments);
        if (typed.names().isEmpty() || typed.names().size() > 2 || limit < 1) {
            throw Invocation.badArguments("log needs one key or folder, and a limit above 0");
        }
        RevisionPeriod period = typed.period(kvsh);
        KeyRange range = selection.range(kvsh, typed.names(), period);
        if (!range.end().isEmpty() || deletions) {
            new LogPrinter(kvsh).print(folder(range, period));
            return 0;
        }
        KeyHistory history = kvsh.connection().read(true,
                caller -> KeyHistory.read(caller, range.start(), period, limit));
        if (!history.changes().isEmpty() || !printFolder(range.start(), period)) {
            new LogPrinter(kvsh).print(history);
        }
        return 0;
    }

    /// For people, a name without a history of its own may mean a folder, as it does for `ls`.
    private boolean printFolder(ByteString name, RevisionPeriod period) {
        if (!kvsh.format().name().equals("simple")) {
            return false;
        }
        try {
            FolderHistory history =
                    folder(KeyRange.prefix(name.concat(ByteString.copyFromUtf8("/"))), period);
            if (!history.steps().isEmpty()) {
                new LogPrinter(kvsh).print(history);
            }
            return !history.steps().isEmpty();
        } catch (KvException refusal) {
            if (refusal.status() != StatusCode.PERMISSION_DENIED) {
                throw refusal;
            }
            return false;
        }
    }

    private FolderHistory folder(KeyRange range, RevisionPeriod period) {
        try (Progress progress = kvsh.progress()) {
            return kvsh.connection().read(false, caller -> FolderHistory.read(caller, range,
                    new FolderHistory.Selection(period, limit, deletions),
                    revision -> progress.show(() -> "log: at revision " + revision)));
        }
    }
}
