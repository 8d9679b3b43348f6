package kv.daemon.backup;

import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import kv.api.spi.backup.BackupTarget;
import kv.member.backup.archive.Archive;
import kv.member.backup.archive.History;
import kv.member.backup.archive.HistorySuccession;
import kv.member.backup.archive.Lineage;
import kv.member.backup.archive.Origin;
import kv.member.backup.archive.Piece;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// The command `backup list`. It reads the names of the objects, one header of each history, and
/// the headers of the snapshots.
@Command(name = "list",
        description = "Shows the backup histories and the moments that can be restored.")
final class BackupList implements Callable<Integer> {

    private final Providers providers;
    private final PrintStream out;
    private final PrintStream err;

    @Mixin
    private final TargetOptions source = new TargetOptions();

    BackupList(Providers providers, PrintStream out, PrintStream err) {
        this.providers = providers;
        this.out = out;
        this.err = err;
    }

    @Override
    public Integer call() throws IOException {
        try (BackupTarget target = source.open(providers, err)) {
            Archive archive = new Archive(target);
            oldestFirst(archive, source.select(archive.histories()))
                    .forEach(history -> print(archive, history));
        }
        return 0;
    }

    private static List<History> oldestFirst(Archive archive, List<History> histories) {
        try {
            return HistorySuccession.read(archive, histories).oldestFirst();
        } catch (IOException _) {
            return histories; // list them unsorted; each history gets a warning
        }
    }

    /// Names a snapshot and its writer for the operator, and says if it is withdrawn.
    static String describe(Archive archive, History history, Piece snapshot) {
        Optional<Long> writerId;
        try {
            writerId = archive.writerId(snapshot);
        } catch (IOException _) {
            writerId = Optional.empty(); // reported when the snapshot's content is read
        }
        return (history.withdrawn().contains(snapshot) ? "withdrawn " : "") + "snapshot of "
                + snapshot.end()
                + writerId.map(id -> ", written by member " + Long.toHexString(id)).orElse("");
    }

    private void print(Archive archive, History history) {
        Optional<Origin> writer = writer(archive, history);
        out.println("history " + history.id() + writer
                .map(origin -> " of cluster " + Long.toHexString(origin.clusterId())).orElse(""));
        writer.map(origin -> origin.notes().lineage())
                .filter(lineage -> lineage.kind() != Lineage.Kind.UNKNOWN)
                .ifPresent(lineage -> out.println("  " + lineage));
        out.println("  snapshots: " + history.snapshots().size() + ", pieces of the log: "
                + history.logs().size());
        history.snapshots()
                .forEach(snapshot -> out.println("  " + describe(archive, history, snapshot)));
        for (History.Span span : history.withoutWithdrawn().spans()) {
            out.println("  from " + span.from());
            out.println("  to   " + span.to());
        }
        history.gaps().forEach(gap ->
                out.println("  missing: entries " + gap.first() + " to " + gap.last()));
    }

    private Optional<Origin> writer(Archive archive, History history) {
        try {
            return Optional.of(archive.header(history.pieces().toList().getLast()).origin());
        } catch (IOException unreadable) {
            err.println("warning: " + CommandErrors.text(unreadable));
            return Optional.empty();
        }
    }
}
