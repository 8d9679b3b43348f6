package kv.daemon.offline;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import kv.api.process.ResourceShortage;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.api.text.SizeText;
import kv.daemon.backup.EngineOptions;
import kv.daemon.backup.Providers;
import kv.daemon.backup.StoppedDirectory;
import kv.daemon.backup.output.ProgressLines;
import kv.daemon.backup.restore.RepairedRows;
import kv.member.consensus.RecoveredLog;
import kv.member.offline.takeover.EtcdFiles;
import kv.member.storage.ReadOnlyEngine;
import kv.store.bolt.BoltDamage;
import kv.store.bolt.BoltFile;
import kv.store.bolt.BoltRows;
import kv.store.bolt.SnapshotTrailer;
import kv.store.file.CheckedFile;
import kv.store.file.DataDirectory;
import kv.store.file.DiskFiles;
import kv.store.file.FileAccess;
import kv.store.file.RecoveryAdvice;
import kv.store.file.StoreRefusal;
import kv.store.schema.InvalidRow;
import kv.store.schema.MetaRows;
import kv.store.wal.SalvagedLog;
import kv.store.wal.WalPosition;

/// Checks the parts of a data directory or a snapshot file, and prints a line for each part or for
/// each damaged place. Damage in one part does not keep the others from being checked. Used once.
final class OfflineVerifier {

    private static final FileAccess FILES = DiskFiles.INSTANCE;
    private static final int SECTOR_BYTES = 512;
    private static final int MAX_NAMED_ROWS = 100;

    private final PrintStream out;
    private final PrintStream err;
    private boolean damaged;
    private long invalidRowCount;
    private Optional<Exception> checkFailure = Optional.empty();

    /// @param err receives progress
    OfflineVerifier(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    boolean foundDamage() {
        return damaged;
    }

    boolean foundInvalidRows() {
        return invalidRowCount > 0;
    }

    /// The failure, other than damage, that has prevented a part from being checked.
    Optional<Exception> checkFailure() {
        return checkFailure;
    }

    /// Checks the SHA-256, the pages and the rows of a snapshot file.
    void verifySnapshot(Path file) throws IOException {
        long size = Files.size(file);
        ProgressLines progress = new ProgressLines(err, "hashed");
        if (size % SECTOR_BYTES == 0) {
            out.println("SHA-256: none, as in a copy of etcd's database; values are not checked");
        } else if (!SnapshotTrailer.present(size)) {
            reportDamage("SHA-256",
                    file + " ends at offset " + size + ", where no snapshot can end");
        } else if (SnapshotTrailer.problem(FILES, file, bytes -> progress.onProgress(bytes, size))
                .isPresent()) {
            reportDamage("SHA-256", file + " at offset " + (size - SnapshotTrailer.SIZE)
                    + " has another hash than its content");
        } else {
            reportOk("SHA-256", "");
        }
        verifyPages("pages", file);
    }

    /// Checks the database, the snapshot files and the log of an etcd member. The values in the
    /// database have no checksums.
    void verifyEtcdMember(StoppedDirectory member) throws IOException {
        long applied = verifyPages("database", member.database());
        new EtcdFiles(FILES, member.directory().snapDirectory()).checkSnapFiles()
                .forEach((file, whole) -> {
                    if (whole) {
                        reportOk("snapshot file", ", " + file.getFileName());
                    } else {
                        reportDamage("snapshot file", file + " has a wrong checksum");
                    }
                });
        SalvagedLog log = SalvagedLog.read(member.log());
        if (log.damage().isEmpty() && log.lastPosition().index() < applied) {
            reportDamage("log", member.log().path() + " ends at entry " + log.lastPosition().index()
                    + ", but the database has applied " + applied);
        } else {
            reportLog(log);
        }
    }

    /// Checks the engine, the saved index and the log of a kvd member, and that the log continues
    /// the engine.
    void verifyKvdMember(StoppedDirectory member, EngineOptions options, Providers providers)
            throws IOException {
        Optional<WalPosition> stored = Optional.empty();
        try (ReadOnlyEngine opened = member.engine(options, providers)) {
            stored = Optional.of(RecoveredLog.appliedTo(opened.engine()));
            verifyRows(opened.engine());
            reportOk("storage engine", ", entries up to " + stored.get().index());
            reportInvalidRows(opened.engine());
        } catch (StorageException | IOException unreadable) {
            // After the engine has opened, a failed check is damage even without DamagedStorage.
            if (stored.isPresent() || RecoveryAdvice.isDamagedEngine(unreadable)) {
                reportUnreadable("storage engine", unreadable.getMessage(), unreadable);
            } else {
                reportUnchecked("storage engine", unreadable.getMessage(), unreadable);
            }
        } catch (StoreRefusal unreadable) {
            reportUnreadable("storage engine", unreadable.finding(), unreadable);
        }
        verifySavedIndex(DataDirectory.savedIndex(member.directory().root()));
        reportLog(stored.map(from -> SalvagedLog.read(member.log(), from))
                .orElseGet(() -> SalvagedLog.read(member.log())));
    }

    private void verifyRows(StorageEngine engine) {
        long size = engine.sizes().totalBytes();
        ProgressLines progress = new ProgressLines(err, "checked");
        engine.verify((done, total) -> {
            progress.onProgress(Math.round((double) done / total * size), size);
            return true;
        });
    }

    private void reportInvalidRows(StorageReads rows) {
        InvalidRow.findAll(rows, row -> {
            if (++invalidRowCount <= MAX_NAMED_ROWS) {
                reportDamage("rows", row.describe());
            }
        });
        if (invalidRowCount > MAX_NAMED_ROWS) {
            reportDamage("rows", invalidRowCount - MAX_NAMED_ROWS + " more are invalid");
        }
    }

    private void verifySavedIndex(Path file) {
        try {
            if (FILES.exists(file)) {
                new CheckedFile(FILES, file).read(content -> file);
                reportOk("saved index", "");
            }
        } catch (IOException unreadable) {
            reportUnreadable("saved index",
                    file + ": " + unreadable.getMessage() + "; it may be deleted", unreadable);
        }
    }

    private void reportLog(SalvagedLog log) {
        log.damage().forEach(finding -> reportDamage("log", finding));
        if (log.damage().isEmpty()) {
            reportOk("log", ", entries up to " + log.lastPosition().index() + log.tornTail()
                    .map(torn -> "; a start removes the incomplete write at offset "
                            + torn.offset() + " of " + torn.file()).orElse(""));
        }
    }

    /// @return index of the newest entry in the database; 0 if it is damaged
    private long verifyPages(String part, Path database) throws IOException {
        try (BoltFile file = BoltFile.open(FILES, database)) {
            ProgressLines progress = new ProgressLines(err, "checked");
            file.verify(bytes -> progress.onProgress(bytes, file.databaseBytes()));
            reportOk(part, ", " + SizeText.of(file.databaseBytes()));
            reportInvalidRows(new BoltRows(file));
            return MetaRows.number(new RepairedRows(new BoltRows(file))
                    .get(Table.META, MetaRows.key(MetaRows.CONSISTENT_INDEX)), 0);
        } catch (BoltDamage damage) {
            reportDamage(part, damage.getMessage());
            return 0;
        }
    }

    private void reportOk(String part, String details) {
        out.println(part + ": ok" + details);
    }

    private void reportUnreadable(String part, String finding, Exception failure) {
        if (ResourceShortage.in(failure).isPresent()) {
            reportUnchecked(part, finding, failure);
        } else {
            reportDamage(part, finding);
        }
    }

    private void reportUnchecked(String part, String finding, Exception failure) {
        checkFailure = Optional.of(failure);
        out.println(part + ": not checked: " + finding);
    }

    private void reportDamage(String part, String finding) {
        damaged = true;
        out.println(part + ": damaged: " + finding);
    }
}
