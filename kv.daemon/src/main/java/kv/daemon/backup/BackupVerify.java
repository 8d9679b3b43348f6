package kv.daemon.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import kv.api.spi.backup.BackupTarget;
import kv.daemon.backup.progress.ProgressLines;
import kv.member.backup.archive.Ancestry;
import kv.member.backup.archive.Archive;
import kv.member.backup.archive.DamagedPiece;
import kv.member.backup.archive.EntryChain;
import kv.member.backup.archive.Expiry;
import kv.member.backup.archive.History;
import kv.member.backup.archive.Moment;
import kv.member.backup.archive.Piece;
import kv.net.FileThreads;
import kv.store.wal.EncodedEntry;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// The command `backup verify`. It reads all that a restore could need, and stores nothing.
@Command(name = "verify", description = "Checks the checksums of all snapshots and entries, and"
        + " that no entry is missing.")
final class BackupVerify implements Callable<Integer> {

    /// The exit code if the target fails, so that nothing is known about damage.
    private static final int UNREACHABLE = 2;

    private final Providers providers;
    private final PrintStream out;
    private final PrintStream err;
    private final ProgressLines progress;
    private boolean damaged;

    @Mixin
    private final TargetOptions source = new TargetOptions();

    BackupVerify(Providers providers, PrintStream out, PrintStream err) {
        this.providers = providers;
        this.out = out;
        this.err = err;
        progress = new ProgressLines(err, "checked");
    }

    @Override
    public Integer call() {
        try (BackupTarget target = source.open(providers, err)) {
            Archive archive = new Archive(target);
            List<History> all = archive.histories();
            List<History> histories = source.select(all);
            for (History history : histories) {
                out.println("history " + history.id());
                if (history.snapshots().isEmpty()) {
                    out.println("  cannot be restored: its snapshot is missing or not complete");
                    damaged |= hasLostSnapshot(new Ancestry(archive, all), history)
                            || history == histories.getLast()
                                    && !Goal.abandoned(history, histories);
                }
                check(archive, history);
            }
        } catch (IOException failed) {
            throw SnapshotFailure.of(damaged ? 1 : UNREACHABLE, CommandErrors.text(failed)
                    + ". Next: verify again when the target works.");
        }
        if (damaged) {
            throw SnapshotFailure.because("only the moments marked ok can be restored. Next: if"
                    + " the cluster still runs, order a snapshot with kvsh snapshot order.");
        }
        return 0;
    }

    /// No snapshot is lost if a leader has failed during the first one, or if the history is
    /// being deleted because it has expired.
    private static boolean hasLostSnapshot(Ancestry ancestry, History history) throws IOException {
        return ancestry.hadSnapshot(history)
                && !new Expiry(ancestry.archive()).isDue(history, ancestry.histories());
    }

    /// Follows the log from each intact snapshot that the log before it does not reach.
    private void check(Archive archive, History history) throws IOException {
        long reached = -1;
        for (Piece snapshot : history.snapshots()) {
            if (intact(archive, history, snapshot) && snapshot.last() > reached) {
                reached = follow(archive, history, snapshot).index();
            }
        }
        try {
            archive.requireOneLog(history, reached);
        } catch (DamagedPiece damage) {
            report(damage, false);
        }
    }

    private boolean intact(Archive archive, History history, Piece snapshot) throws IOException {
        try {
            archive.readSnapshot(snapshot, progress.counting(OutputStream.nullOutputStream()));
            return true;
        } catch (DamagedPiece damage) {
            report(damage, new Expiry(archive).hasTaken(history, snapshot.last()));
            return false;
        }
    }

    private Moment follow(Archive archive, History history, Piece snapshot) throws IOException {
        EntryChain chain = archive.entriesAfter(
                history, snapshot, Optional.of(FileThreads.parallel("kvd-read")));
        Optional<DamagedPiece> damage = Optional.empty();
        try {
            for (var piece = chain.next(); piece.isPresent(); piece = chain.next()) {
                progress.add(
                        piece.get().entries().stream().mapToLong(EncodedEntry::sizeBytes).sum());
            }
        } catch (DamagedPiece found) {
            damage = Optional.of(found);
        }
        out.println("  ok from " + snapshot.end());
        out.println("     to   " + chain.reached());
        if (damage.isPresent()) {
            long next = chain.reached().index() + 1;
            report(damage.get(), new Expiry(archive).hasTaken(history, next));
        }
        return chain.reached();
    }

    private void report(DamagedPiece damage, boolean expired) {
        damaged |= !expired;
        out.println((expired ? "  expired meanwhile: " : "  error: ") + damage.getMessage());
    }
}
