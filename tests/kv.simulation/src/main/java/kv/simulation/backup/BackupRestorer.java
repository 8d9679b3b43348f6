package kv.simulation.backup;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.member.backup.archive.ApplySettings;
import kv.member.backup.archive.BackupArchive;
import kv.member.backup.archive.BackupHistory;
import kv.member.backup.archive.BackupPiece;
import kv.member.backup.archive.EntryChainReader;
import kv.member.backup.archive.LogPiece;
import kv.member.cluster.version.ApplyRules;
import kv.member.offline.EngineReplay;
import kv.member.service.Headers;
import kv.simulation.disk.SimulatedDisk;
import kv.simulation.engine.CrashingHeap;
import kv.store.bolt.BoltFile;
import kv.store.bolt.EngineLoader;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;
import kv.store.memory.MemberMemory;
import kv.store.memory.MemoryPlan;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.ReadView;

/// Restores a state from a backup, with the replay code of `kvd backup restore`. Unlike that
/// command, it reads snapshots as ordinary etcd database files.
public final class BackupRestorer {

    private static final Path FILE = Path.of("/snapshot.db");

    private BackupRestorer() {
    }

    /// Applies the entries after a snapshot up to a revision, or to the end.
    public static ReadView view(BackupArchive archive, BackupHistory history, BackupPiece snapshot,
            long revision) throws IOException {
        MvccOptions options = options();
        var bytes = new ByteArrayOutputStream();
        archive.readSnapshot(snapshot, bytes);
        StorageEngine engine = load(bytes.toByteArray(), snapshot.lastIndex());
        EngineReplay replay = new EngineReplay(engine, options);
        EntryChainReader chain = archive.entriesAfter(history, snapshot);
        while (replay.revision() < revision) {
            Optional<LogPiece> next = chain.next();
            if (next.isEmpty()) {
                break;
            }
            ApplySettings inputs = next.get().origin().applySettings();
            replay.useSettings(inputs.minLeaseTtlSeconds(), inputs.maxLearners(),
                    ApplyRules.decode(inputs.assumedRules()));
            replay.apply(next.get().entries(), revision);
        }
        replay.runPendingCompactions();
        return MvccStore.open(engine, options, Headers.REVISION_ONLY).view();
    }

    /// Opens a snapshot file that has the entries up to an index.
    static ReadView view(byte[] file, long index) throws IOException {
        return MvccStore.open(load(file, index), options(), Headers.REVISION_ONLY).view();
    }

    private static MvccOptions options() {
        return MvccOptions.defaults(new MemberMemory(new MemoryPlan(2L << 30, 1L << 30, 1)))
                .withValueCacheBytes(1 << 16);
    }

    private static StorageEngine load(byte[] bytes, long index) throws IOException {
        SimulatedDisk disk = new SimulatedDisk(0);
        try (StoreFile file = disk.open(FILE, OpenMode.CREATE_NEW)) {
            file.write(ByteBuffer.wrap(bytes), 0);
        }
        StorageEngine engine = new CrashingHeap(0).open(Path.of("/"), StorageOptions.small());
        try (BoltFile file = BoltFile.open(disk, FILE)) {
            EngineLoader.load(
                    file, engine, new EngineLoader.Contents(Set.of(), List.of(), index), _ -> { });
        }
        return engine;
    }
}
