package kv.daemon.offline;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import kv.api.process.Shortage;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.Table;
import kv.api.text.SizeText;
import kv.daemon.backup.EngineOptions;
import kv.daemon.backup.Providers;
import kv.daemon.backup.StoppedDirectory;
import kv.daemon.backup.progress.ProgressLines;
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
import kv.store.file.StoreRefusal;
import kv.store.file.WaysOut;
import kv.store.schema.MetaRows;
import kv.store.wal.ReadableLog;
import kv.store.wal.WalPosition;

/// Checks the parts of a data directory or a snapshot file, and prints a line for each part or for
/// each damaged place. Damage in one part does not keep the others from being checked. Used once.
final class Verification {

    private static final FileAccess FILES = DiskFiles.INSTANCE;
    private static final int SECTOR_BYTES = 512;

    private final PrintStream out;
    private final PrintStream err;
    private boolean damaged;
    private Optional<Exception> obstacle = Optional.empty();

    /// @param err receives progress
    Verification(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    boolean foundDamage() {
        return damaged;
    }

    /// The failure, other than damage, that has prevented a part from being checked.
    Optional<Exception> obstacle() {
        return obstacle;
    }

    /// Checks the SHA-256 and the pages of a snapshot file.
    void snapshot(Path file) throws IOException {
        long size = Files.size(file);
        ProgressLines progress = new ProgressLines(err, "hashed");
        if (size % SECTOR_BYTES == 0) {
            out.println("SHA-256: none, as in a copy of etcd's database; values are not checked");
        } else if (!SnapshotTrailer.present(size)) {
            damage("SHA-256", file + " ends at offset " + size + ", where no snapshot can end");
        } else if (SnapshotTrailer.problem(FILES, file, bytes -> progress.reached(bytes, size))
                .isPresent()) {
            damage("SHA-256", file + " at offset " + (size - SnapshotTrailer.SIZE)
                    + " has another hash than its content");
        } else {
            whole("SHA-256", "");
        }
        pages("pages", file);
    }

    /// Checks the database, the snapshot files and the log of an etcd member. The values in the
    /// database have no checksums.
    void etcd(StoppedDirectory member) throws IOException {
        long applied = pages("database", member.database());
        new EtcdFiles(FILES, member.directory().snapDirectory()).checkSnapFiles()
                .forEach((file, whole) -> {
                    if (whole) {
                        whole("snapshot file", ", " + file.getFileName());
                    } else {
                        damage("snapshot file", file + " has a wrong checksum");
                    }
                });
        ReadableLog log = ReadableLog.read(member.log());
        if (log.damage().isEmpty() && log.last().index() < applied) {
            damage("log", member.log().path() + " ends at entry " + log.last().index()
                    + ", but the database has applied " + applied);
        } else {
            log(log);
        }
    }

    /// Checks the engine, the saved index and the log of a kvd member, and that the log continues
    /// the engine.
    void kvd(StoppedDirectory member, EngineOptions options, Providers providers)
            throws IOException {
        Optional<WalPosition> stored = Optional.empty();
        try (ReadOnlyEngine opened = member.engine(options, providers)) {
            stored = Optional.of(RecoveredLog.appliedTo(opened.engine()));
            rows(opened.engine());
            whole("storage engine", ", entries up to " + stored.get().index());
        } catch (StorageException | IOException unreadable) {
            // Once the engine has opened, any failure counts as damage, even without
            // DamagedStorage.
            if (stored.isPresent() || WaysOut.isDamagedEngine(unreadable)) {
                unreadable("storage engine", unreadable.getMessage(), unreadable);
            } else {
                unchecked("storage engine", unreadable.getMessage(), unreadable);
            }
        } catch (StoreRefusal unreadable) {
            unreadable("storage engine", unreadable.finding(), unreadable);
        }
        savedIndex(DataDirectory.savedIndex(member.directory().root()));
        log(stored.map(from -> ReadableLog.read(member.log(), from))
                .orElseGet(() -> ReadableLog.read(member.log())));
    }

    private void rows(StorageEngine engine) {
        long size = engine.sizes().totalBytes();
        ProgressLines progress = new ProgressLines(err, "checked");
        engine.verify((done, total) -> {
            progress.reached(Math.round((double) done / total * size), size);
            return true;
        });
    }

    private void savedIndex(Path file) {
        try {
            if (FILES.exists(file)) {
                new CheckedFile(FILES, file).read(content -> file);
                whole("saved index", "");
            }
        } catch (IOException unreadable) {
            unreadable("saved index", file + ": " + unreadable.getMessage() + "; it may be deleted",
                    unreadable);
        }
    }

    private void log(ReadableLog log) {
        log.damage().forEach(finding -> damage("log", finding));
        if (log.damage().isEmpty()) {
            whole("log", ", entries up to " + log.last().index() + log.torn().map(torn ->
                    "; a start removes the incomplete write at offset " + torn.offset() + " of "
                            + torn.file()).orElse(""));
        }
    }

    /// @return index of the newest entry in the database; 0 if it is damaged
    private long pages(String part, Path database) throws IOException {
        try (BoltFile file = BoltFile.open(FILES, database)) {
            ProgressLines progress = new ProgressLines(err, "checked");
            file.verify(bytes -> progress.reached(bytes, file.databaseBytes()));
            whole(part, ", " + SizeText.of(file.databaseBytes()));
            return MetaRows.number(
                    new BoltRows(file).get(Table.META, MetaRows.key(MetaRows.CONSISTENT_INDEX)), 0);
        } catch (BoltDamage damage) {
            damage(part, damage.getMessage());
            return 0;
        }
    }

    private void whole(String part, String details) {
        out.println(part + ": ok" + details);
    }

    private void unreadable(String part, String finding, Exception failure) {
        if (Shortage.in(failure).isPresent()) {
            unchecked(part, finding, failure);
        } else {
            damage(part, finding);
        }
    }

    private void unchecked(String part, String finding, Exception failure) {
        obstacle = Optional.of(failure);
        out.println(part + ": not checked: " + finding);
    }

    private void damage(String part, String finding) {
        damaged = true;
        out.println(part + ": damaged: " + finding);
    }
}
