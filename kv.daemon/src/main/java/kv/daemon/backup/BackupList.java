package kv.daemon.backup;

import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import kv.api.spi.backup.BackupTarget;
import kv.member.backup.archive.BackupArchive;
import kv.member.backup.archive.BackupHistory;
import kv.member.backup.archive.BackupPiece;
import kv.member.backup.archive.HistoryLineage;
import kv.member.backup.archive.HistorySuccession;
import kv.member.backup.archive.PieceOrigin;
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
    private final TargetOptions source = new TargetOptions.RequiredUrl();

    BackupList(Providers providers, PrintStream out, PrintStream err) {
        this.providers = providers;
        this.out = out;
        this.err = err;
    }

    @Override
    public Integer call() throws IOException {
        try (BackupTarget target = source.open(providers, err)) {
            BackupArchive archive = new BackupArchive(target);
            oldestFirst(archive, source.select(archive.histories()))
                    .forEach(history -> print(archive, history));
        }
        return 0;
    }

    private static List<BackupHistory> oldestFirst(BackupArchive archive,
            List<BackupHistory> histories) {
        try {
            return HistorySuccession.read(archive, histories).oldestFirst();
        } catch (IOException _) {
            return histories; // list them unsorted; each history gets a warning
        }
    }

    /// Names a snapshot and its writer for the operator, and says if it is withdrawn.
    static String describe(BackupArchive archive, BackupHistory history, BackupPiece snapshot) {
        Optional<Long> writerId;
        try {
            writerId = archive.writerId(snapshot);
        } catch (IOException _) {
            writerId = Optional.empty(); // reported when the snapshot's content is read
        }
        return (history.withdrawnSnapshots().contains(snapshot) ? "withdrawn " : "")
                + "snapshot of " + snapshot.endMoment()
                + writerId.map(id -> ", written by member " + Long.toHexString(id)).orElse("");
    }

    private void print(BackupArchive archive, BackupHistory history) {
        Optional<PieceOrigin> writer = latestOrigin(archive, history);
        out.println("history " + history.id() + writer
                .map(origin -> " of cluster " + Long.toHexString(origin.clusterId())).orElse(""));
        writer.map(origin -> origin.notes().lineage())
                .filter(lineage -> lineage.kind() != HistoryLineage.Kind.UNKNOWN)
                .ifPresent(lineage -> out.println("  " + lineage));
        out.println("  snapshots: " + history.snapshots().size() + ", pieces of the log: "
                + history.logs().size());
        history.snapshots()
                .forEach(snapshot -> out.println("  " + describe(archive, history, snapshot)));
        for (BackupHistory.RestorableSpan span : history.withoutWithdrawn().spans()) {
            out.println("  from " + span.from());
            out.println("  to   " + span.to());
        }
        history.gaps().forEach(gap ->
                out.println("  missing: entries " + gap.firstIndex() + " to " + gap.lastIndex()));
    }

    private Optional<PieceOrigin> latestOrigin(BackupArchive archive, BackupHistory history) {
        try {
            return Optional.of(archive.header(history.pieces().toList().getLast()).origin());
        } catch (IOException unreadable) {
            err.println("warning: " + CommandErrors.text(unreadable));
            return Optional.empty();
        }
    }
}
