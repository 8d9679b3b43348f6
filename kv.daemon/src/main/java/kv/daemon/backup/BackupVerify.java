package kv.daemon.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import kv.api.spi.backup.BackupTarget;
import kv.daemon.backup.output.ProgressLines;
import kv.member.backup.archive.BackupArchive;
import kv.member.backup.archive.BackupExpiry;
import kv.member.backup.archive.BackupHistory;
import kv.member.backup.archive.BackupMoment;
import kv.member.backup.archive.BackupPiece;
import kv.member.backup.archive.DamagedPiece;
import kv.member.backup.archive.EntryChainReader;
import kv.member.backup.archive.HistoryAncestry;
import kv.member.backup.archive.HistorySuccession;
import kv.member.backup.archive.LogPiece;
import kv.net.FileThreads;
import kv.store.wal.EncodedEntry;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// The command `backup verify`. It reads all that a restore could need, and stores nothing.
@Command(name = "verify", description = "Checks the checksums of all snapshots and entries, and"
        + " that no entry is missing.")
final class BackupVerify implements Callable<Integer> {

    /// The exit code if the backup target cannot be read, so that damage is unknown.
    private static final int UNREACHABLE_EXIT_CODE = 2;

    private final Providers providers;
    private final PrintStream out;
    private final PrintStream err;
    private final ProgressLines progress;
    private boolean foundDamage;
    private boolean failedToDecrypt;

    @Mixin
    private final TargetOptions source = new TargetOptions.RequiredUrl();

    BackupVerify(Providers providers, PrintStream out, PrintStream err) {
        this.providers = providers;
        this.out = out;
        this.err = err;
        progress = new ProgressLines(err, "checked");
    }

    @Override
    public Integer call() {
        try (BackupTarget target = source.open(providers, err)) {
            BackupArchive archive = new BackupArchive(target);
            List<BackupHistory> all = archive.histories();
            var succession = HistorySuccession.read(archive, source.select(all));
            List<BackupHistory> histories = succession.oldestFirst();
            for (BackupHistory history : histories) {
                out.println("history " + history.id());
                if (history.snapshots().isEmpty()) {
                    out.println("  cannot be restored: its snapshot is missing or not complete");
                    foundDamage |= hasLostSnapshot(new HistoryAncestry(archive, all), history)
                            || history == histories.getLast()
                                    && !RestoreGoal.isAbandoned(history, succession);
                }
                long reached = checkHistory(archive, history);
                if (history.withdrawnSnapshots().stream()
                        .anyMatch(one -> one.lastIndex() > reached)) {
                    out.println("  its end cannot be restored without a withdrawn snapshot");
                    foundDamage |= history == histories.getLast();
                }
            }
        } catch (IOException failed) {
            throw SnapshotFailure.of(foundDamage ? 1 : UNREACHABLE_EXIT_CODE,
                    CommandErrors.text(failed) + ". Next: verify again when the target works.");
        }
        if (foundDamage) {
            throw SnapshotFailure.because("only the moments marked ok can be restored. Next: "
                    + (failedToDecrypt ? "check --backup-key-file. If the key is right and" : "if")
                    + " the cluster still runs, order a snapshot with kvsh snapshot order.");
        }
        return 0;
    }

    /// Whether a history without snapshots has lost one. It has not if its leader failed while
    /// writing the first snapshot, or if the history has expired and is being deleted.
    private static boolean hasLostSnapshot(HistoryAncestry ancestry, BackupHistory history)
            throws IOException {
        return ancestry.hadSnapshot(history)
                && !new BackupExpiry(ancestry.archive())
                        .mayBeDeleted(history, ancestry.histories());
    }

    /// Checks all snapshots of a history, and the log after each intact snapshot that the log
    /// checked so far does not reach.
    ///
    /// @return the last index that can be restored without a withdrawn snapshot; -1 if there is
    ///     none
    private long checkHistory(BackupArchive archive, BackupHistory history) throws IOException {
        for (BackupPiece snapshot : history.snapshots()) {
            out.println("  " + BackupList.describe(archive, history, snapshot));
        }
        long reached = -1;
        for (BackupPiece snapshot : history.snapshots()) {
            if (!checkSnapshot(archive, history, snapshot) || snapshot.lastIndex() <= reached) {
                continue;
            }
            if (history.withdrawnSnapshots().contains(snapshot)) {
                checkLogAfterWithdrawn(archive, history, snapshot);
            } else {
                reached = checkLogAfter(archive, history, snapshot).index();
            }
        }
        try {
            archive.requireSameLog(history, reached);
        } catch (DamagedPiece damage) {
            report(damage, false);
        }
        return reached;
    }

    /// Checks the log after a withdrawn snapshot, because `--allow-withdrawn` can restore these
    /// moments. They are not reported as ok.
    private void checkLogAfterWithdrawn(BackupArchive archive, BackupHistory history,
            BackupPiece snapshot) throws IOException {
        long nextSnapshot = history.snapshots().stream().mapToLong(BackupPiece::lastIndex)
                .filter(index -> index > snapshot.lastIndex()).min().orElse(Long.MAX_VALUE);
        EntryChainReader chain = entriesAfter(archive, history, snapshot);
        report(read(chain, nextSnapshot), archive, history, chain);
    }

    private boolean checkSnapshot(BackupArchive archive, BackupHistory history,
            BackupPiece snapshot) throws IOException {
        try {
            archive.readSnapshot(snapshot, progress.counting(OutputStream.nullOutputStream()));
            return true;
        } catch (DamagedPiece damage) {
            report(damage,
                    new BackupExpiry(archive).hasExpiredSince(history, snapshot.lastIndex()));
            return false;
        }
    }

    private BackupMoment checkLogAfter(BackupArchive archive, BackupHistory history,
            BackupPiece snapshot) throws IOException {
        EntryChainReader chain = entriesAfter(archive, history, snapshot);
        Optional<DamagedPiece> damage = read(chain, Long.MAX_VALUE);
        out.println("  ok from " + snapshot.endMoment());
        out.println("     to   " + chain.reachedMoment());
        report(damage, archive, history, chain);
        return chain.reachedMoment();
    }

    private static EntryChainReader entriesAfter(BackupArchive archive, BackupHistory history,
            BackupPiece snapshot) {
        return archive.entriesAfter(
                history, snapshot, Optional.of(FileThreads.parallel("kvd-read")));
    }

    /// Reads the log up to `lastIndex` or to its end, and returns any damage that stops the read.
    private Optional<DamagedPiece> read(EntryChainReader chain, long lastIndex) throws IOException {
        try {
            while (chain.reachedMoment().index() < lastIndex) {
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

    private void report(Optional<DamagedPiece> damage, BackupArchive archive, BackupHistory history,
            EntryChainReader chain) throws IOException {
        if (damage.isPresent()) {
            long next = chain.reachedMoment().index() + 1;
            report(damage.get(), new BackupExpiry(archive).hasExpiredSince(history, next));
        }
    }

    private void report(DamagedPiece damage, boolean expired) {
        foundDamage |= !expired;
        failedToDecrypt |= damage.failedToDecrypt();
        out.println((expired ? "  expired meanwhile: " : "  error: ") + damage.getMessage());
    }
}
