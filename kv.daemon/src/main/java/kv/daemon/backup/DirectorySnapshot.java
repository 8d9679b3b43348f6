package kv.daemon.backup;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import kv.api.process.ResourceShortage;
import kv.api.spi.storage.EmptyEngine;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.Table;
import kv.member.offline.StoppedMemberState;
import kv.member.storage.ReadOnlyEngine;
import kv.store.file.RecoveryAdvice;
import kv.store.schema.ClusterRows;
import kv.store.schema.MetaRows;
import kv.store.wal.SalvagedLog;
import kv.store.wal.WalPosition;

/// Saves the state of a stopped member as a snapshot file: from its engine and its log, or from
/// the log alone if the engine is damaged. Changes nothing in the data directory.
///
/// @param err receives progress, and warnings about entries that the snapshot is missing
record DirectorySnapshot(
        Providers providers, EngineOptions engine, StateOptions state, PrintStream err) {

    /// Writes the snapshot of a data directory to the file `target`.
    ///
    /// @return the storage version of the snapshot; empty before 3.6
    String save(Path dataDirectory, Path target) throws IOException {
        state.includeUncommitted();
        try (StoppedDirectory member = StoppedDirectory.open(dataDirectory, state.walDirectory())) {
            if (member.directory().engine().isEmpty()) {
                if (member.isEtcdDirectory()) {
                    throw SnapshotFailure.because(dataDirectory + " is a data directory of etcd."
                            + " Next: copy " + member.database()
                            + " and restore it with --skip-hash-check.");
                }
                return saveFromLog(member, "the file member/storage-engine is missing", target);
            }
            try (ReadOnlyEngine stored = member.engine(engine, providers)) {
                return write(state.read(stored.engine(), member.log(), err), target);
            } catch (StorageException failed) {
                // `--allow-damage` also covers engines that do not mark their failures as damage.
                if (ResourceShortage.in(failed).isPresent()
                        || !RecoveryAdvice.isDamagedEngine(failed) && !state.allowsDamage()) {
                    throw failed;
                }
                return saveFromLog(member, failed.getMessage(), target);
            }
        }
    }

    private String saveFromLog(StoppedDirectory member, String damage, Path target)
            throws IOException {
        err.println("warning: the storage engine cannot be read: " + damage);
        if (SalvagedLog.read(member.log(), WalPosition.START).tail().entries().isEmpty()) {
            throw SnapshotFailure.because("the log cannot replace the storage engine, because it"
                    + " does not begin at entry 1. Next: use another member, or a backup.");
        }
        if (!state.allowsDamage()) {
            throw SnapshotFailure.because("the storage engine cannot be read, but the log begins"
                    + " at entry 1. Next: add --allow-damage to use the log alone.");
        }
        return write(state.read(new EmptyEngine(), member.log(), err), target);
    }

    private String write(StoppedMemberState reached, Path target) throws IOException {
        long index = reached.appliedPosition().index();
        if (index == 0) {
            throw SnapshotFailure.because("neither the storage engine nor the log has readable"
                    + " data. Next: use another member, or a backup.");
        }
        SnapshotWriter.write(reached.rows(), target, err);
        err.println("the snapshot contains all entries up to " + index);
        byte[] version = reached.rows().get(Table.META, MetaRows.key(MetaRows.STORAGE_VERSION));
        return version == null ? "" : ClusterRows.version(version);
    }
}
