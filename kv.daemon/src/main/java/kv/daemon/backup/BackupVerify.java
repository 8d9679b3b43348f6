package kv.daemon.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import kv.api.spi.backup.BackupTarget;
import kv.member.backup.archive.Archive;
import kv.member.backup.archive.EntryChain;
import kv.member.backup.archive.History;
import kv.member.backup.archive.Moment;
import kv.member.backup.archive.Piece;
import kv.store.wal.EncodedEntry;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// The command `backup verify`. It reads all that a restore could need, and stores nothing.
@Command(name = "verify", description = "Checks the checksums of all snapshots and entries, and"
        + " that no entry is missing.")
final class BackupVerify implements Callable<Integer> {

    private final Providers providers;
    private final PrintStream out;
    private final ProgressLines progress;
    private boolean damaged;

    @Mixin
    private final TargetOptions source = new TargetOptions();

    BackupVerify(Providers providers, PrintStream out, PrintStream err) {
        this.providers = providers;
        this.out = out;
        progress = new ProgressLines(err, "checked");
    }

    @Override
    public Integer call() throws IOException {
        try (BackupTarget target = source.open(providers)) {
            Archive archive = new Archive(target);
            List<History> histories = source.select(archive.histories());
            for (History history : histories) {
                out.println("history " + history.id());
                if (history.snapshots().isEmpty()) {
                    out.println("  cannot be restored: its snapshot is missing or not complete");
                    // A leader that fails during its first snapshot leaves such a history.
                    damaged |= history == histories.getLast()
                            && !Goal.abandoned(history, histories);
                }
                check(archive, history);
            }
        }
        if (damaged) {
            throw SnapshotFailure.because("only the moments marked ok can be restored. Next: if"
                    + " the cluster still runs, save a snapshot of it.");
        }
        return 0;
    }

    /// Follows the log from each intact snapshot that the log before it does not reach.
    private void check(Archive archive, History history) {
        long reached = -1;
        for (Piece snapshot : history.snapshots()) {
            if (intact(archive, snapshot) && snapshot.last() > reached) {
                reached = follow(archive.entriesAfter(history, snapshot)).index();
            }
        }
    }

    private boolean intact(Archive archive, Piece snapshot) {
        try {
            archive.readSnapshot(snapshot, progress.counting(OutputStream.nullOutputStream()));
            return true;
        } catch (IOException failed) {
            report(failed);
            return false;
        }
    }

    private Moment follow(EntryChain chain) {
        Moment from = chain.reached();
        Optional<IOException> failure = Optional.empty();
        try {
            for (var piece = chain.next(); piece.isPresent(); piece = chain.next()) {
                progress.add(
                        piece.get().entries().stream().mapToLong(EncodedEntry::sizeBytes).sum());
            }
        } catch (IOException failed) {
            failure = Optional.of(failed);
        }
        out.println("  ok from " + from);
        out.println("     to   " + chain.reached());
        failure.ifPresent(this::report);
        return chain.reached();
    }

    private void report(IOException failure) {
        damaged = true;
        out.println("  error: " + CommandErrors.text(failure));
    }
}
