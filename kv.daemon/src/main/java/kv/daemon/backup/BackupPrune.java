package kv.daemon.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import kv.api.spi.backup.BackupTarget;
import kv.daemon.backup.output.ProgressLines;
import kv.member.backup.archive.BackupArchive;
import kv.member.backup.archive.BackupHistory;
import kv.member.backup.archive.BackupPiece;
import kv.member.backup.archive.HistorySuccession;
import kv.member.backup.archive.PieceRemover;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `backup prune`. It stores nothing, so it works on a full target.
@Command(name = "prune",
        description = "Deletes a backup history, or its moments before a time. Without"
        + " --yes, only shows what would be deleted.")
final class BackupPrune implements Callable<Integer> {

    private static final int PROGRESS_STEP_PIECES = 1000;

    private final Providers providers;
    private final PrintStream out;
    private final PrintStream err;

    @Mixin
    private final TargetOptions source = new TargetOptions.RequiredUrl();

    @Option(names = "--before", paramLabel = "TIME", description = "keep what a restore to this"
            + " time or a later one needs (default: delete the whole history)")
    private Optional<String> before = Optional.empty();

    @Option(names = "--yes", description = "delete")
    private boolean confirmed;

    BackupPrune(Providers providers, PrintStream out, PrintStream err) {
        this.providers = providers;
        this.out = out;
        this.err = err;
    }

    @Override
    public Integer call() throws IOException {
        if (!source.namesHistory()) {
            throw SnapshotFailure.arguments("give --history; kvd backup list shows the ids");
        }
        Optional<Long> keptFromMs =
                before.map(text -> RestoreGoalOptions.parseTimeMs("--before", text));
        try (BackupTarget target = source.open(providers, err)) {
            BackupArchive archive = new BackupArchive(target);
            List<BackupPiece> pieces = plan(archive, keptFromMs);
            for (int i = 0; confirmed && i < pieces.size(); i++) {
                archive.delete(pieces.get(i));
                if ((i + 1) % PROGRESS_STEP_PIECES == 0) {
                    err.println("deleted " + (i + 1) + " of " + pieces.size() + " pieces");
                }
            }
        }
        out.println(confirmed ? "deleted" : "nothing is deleted yet. Next: add --yes.");
        return 0;
    }

    private List<BackupPiece> plan(BackupArchive archive, Optional<Long> keptFromMs)
            throws IOException {
        List<BackupPiece> pieces =
                keptFromMs.isEmpty() ? allPieces(archive) : piecesBefore(archive, keptFromMs.get());
        long snapshots =
                pieces.stream().filter(one -> one.kind() == BackupPiece.Kind.SNAPSHOT).count();
        out.println("  to delete: snapshots: " + snapshots + ", pieces of the log: "
                + (pieces.size() - snapshots));
        return pieces;
    }

    /// Lists all pieces of the selected history in the safe deletion order of a [PieceRemover].
    /// Also includes the log pieces of hours that the catalog misses because their first piece is
    /// gone.
    private List<BackupPiece> allPieces(BackupArchive archive) throws IOException {
        List<BackupHistory> all = archive.histories();
        BackupHistory history = source.select(all).getFirst();
        out.println("history " + history.id() + " keeps nothing");
        if (HistorySuccession.read(archive, all).oldestFirst().stream()
                .dropWhile(one -> one != history).skip(1)
                .allMatch(later -> later.withoutWithdrawn().snapshots().isEmpty())) {
            err.println("warning: no later history can be restored; if a cluster writes to"
                    + " this one, it has no backup until it has stored a new snapshot");
        }
        return history.pieces().sorted(
                Comparator.comparing(one -> one.kind() == BackupPiece.Kind.FIRST_LOG_OF_HOUR))
                .toList();
    }

    private List<BackupPiece> piecesBefore(BackupArchive archive, long keptFromMs)
            throws IOException {
        BackupHistory history = source.select(archive.catalog()).getFirst();
        BackupPiece base = history.withoutWithdrawn().snapshotAtTime(keptFromMs).orElseThrow(() ->
                SnapshotFailure.because("history " + history.id() + " has no snapshot before"
                        + " that time"
                        + (history.withdrawnSnapshots().isEmpty() ? "" : " that is not"
                                + " withdrawn") + ". Next: see kvd backup list."));
        archive.readSnapshot(base,
                new ProgressLines(err, "checked").counting(OutputStream.nullOutputStream()));
        out.println("history " + history.id() + " keeps the moments from " + base.endMoment());
        List<BackupPiece> pieces = new ArrayList<>();
        new PieceRemover(archive, pieces::add).removeBefore(history, base, keptFromMs);
        return pieces;
    }
}
