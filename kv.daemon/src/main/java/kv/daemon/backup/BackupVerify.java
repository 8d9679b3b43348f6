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
import kv.member.backup.archive.HistorySuccession;
import kv.member.backup.archive.LogPiece;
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

    /// The exit code if the backup target cannot be read, so that damage is unknown.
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
            var succession = HistorySuccession.read(archive, source.select(all));
            List<History> histories = succession.oldestFirst();
            for (History history : histories) {
                out.println("history " + history.id());
                if (history.snapshots().isEmpty()) {
                    out.println("  cannot be restored: its snapshot is missing or not complete");
                    damaged |= hasLostSnapshot(new Ancestry(archive, all), history)
                            || history == histories.getLast()
                                    && !Goal.abandoned(history, succession);
                }
                long reached = check(archive, history);
                if (history.withdrawn().stream().anyMatch(one -> one.last() > reached)) {
                    out.println("  its end cannot be restored without a withdrawn snapshot");
                    damaged |= history == histories.getLast();
                }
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

    /// Whether a history without snapshots has lost one. It has not if its leader failed while
    /// writing the first snapshot, or if the history has expired and is being deleted.
    private static boolean hasLostSnapshot(Ancestry ancestry, History history) throws IOException {
        return ancestry.hadSnapshot(history)
                && !new Expiry(ancestry.archive()).isDue(history, ancestry.histories());
    }

    /// Checks all snapshots of a history, and the log after each intact snapshot that the log
    /// checked so far does not reach.
    ///
    /// @return the last index that can be restored without a withdrawn snapshot; -1 if there is
    ///     none
    private long check(Archive archive, History history) throws IOException {
        for (Piece snapshot : history.snapshots()) {
            out.println("  " + BackupList.describe(archive, history, snapshot));
        }
        long reached = -1;
        for (Piece snapshot : history.snapshots()) {
            if (!intact(archive, history, snapshot) || snapshot.last() <= reached) {
                continue;
            }
            if (history.withdrawn().contains(snapshot)) {
                checkLogAfterWithdrawn(archive, history, snapshot);
            } else {
                reached = follow(archive, history, snapshot).index();
            }
        }
        try {
            archive.requireOneLog(history, reached);
        } catch (DamagedPiece damage) {
            report(damage, false);
        }
        return reached;
    }

    /// Checks the log after a withdrawn snapshot, because `--allow-withdrawn` can restore these
    /// moments. They are not reported as ok.
    private void checkLogAfterWithdrawn(Archive archive, History history, Piece snapshot)
            throws IOException {
        long nextSnapshot = history.snapshots().stream().mapToLong(Piece::last)
                .filter(index -> index > snapshot.last()).min().orElse(Long.MAX_VALUE);
        EntryChain chain = entriesAfter(archive, history, snapshot);
        report(read(chain, nextSnapshot), archive, history, chain);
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
        EntryChain chain = entriesAfter(archive, history, snapshot);
        Optional<DamagedPiece> damage = read(chain, Long.MAX_VALUE);
        out.println("  ok from " + snapshot.end());
        out.println("     to   " + chain.reached());
        report(damage, archive, history, chain);
        return chain.reached();
    }

    private static EntryChain entriesAfter(Archive archive, History history, Piece snapshot) {
        return archive.entriesAfter(
                history, snapshot, Optional.of(FileThreads.parallel("kvd-read")));
    }

    /// Reads the log up to `lastIndex` or to its end, and returns any damage that stops the read.
    private Optional<DamagedPiece> read(EntryChain chain, long lastIndex) throws IOException {
        try {
            while (chain.reached().index() < lastIndex) {
                Optional<LogPiece> piece = chain.next();
                if (piece.isEmpty()) {
                    break;
                }
                progress.add(
                        piece.get().entries().stream().mapToLong(EncodedEntry::sizeBytes).sum());
            }
            return Optional.empty();
        } catch (DamagedPiece found) {
            return Optional.of(found);
        }
    }

    private void report(Optional<DamagedPiece> damage, Archive archive, History history,
            EntryChain chain) throws IOException {
        if (damage.isPresent()) {
            long next = chain.reached().index() + 1;
            report(damage.get(), new Expiry(archive).hasTaken(history, next));
        }
    }

    private void report(DamagedPiece damage, boolean expired) {
        damaged |= !expired;
        out.println((expired ? "  expired meanwhile: " : "  error: ") + damage.getMessage());
    }
}
