package kv.member.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import kv.api.spi.storage.Capability;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageProvider;
import kv.member.cluster.ConfStates;
import kv.member.cluster.version.ApplyRules;
import kv.raft.model.SnapshotMeta;
import kv.store.bolt.EngineLoader;
import kv.store.file.DataDirectory;
import kv.store.file.FileAccess;
import kv.store.wal.Wal;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalPosition;
import kv.store.wal.WalSnapshot;

/// Finds the files of a member's engine in its data directory. Changes none of them.
///
/// ```
///   member/rocksdb/                      the first engine of the member
///   member/rocksdb.<index>-<term>/       loaded from a snapshot; used once the record names it
///   member/snap/<index>-<term>.snap.db   an engine without files is loaded from this at start
/// ```
record EngineFiles(FileAccess files, DataDirectory directory, StorageProvider provider) {

    private static final String SNAPSHOT_SUFFIX = ".snap.db";

    boolean isDurable() {
        return provider.capabilities().contains(Capability.DURABLE);
    }

    /// The directory of the current engine. That is the one which the data directory records,
    /// unless a crash has interrupted the installation of a snapshot: a newer engine counts if it
    /// was loaded completely and the log has a snapshot record for its position.
    Path currentDirectory(WalDirectory log) throws IOException {
        Path recorded = directory.engineDirectory(provider.name());
        if (!isDurable()) {
            return recorded;
        }
        long counts = position(recorded.getFileName().toString())
                .map(WalPosition::index).orElse(0L);
        return newestSnapshot(files.list(directory.memberDirectory()).stream()
                .flatMap(name -> position(name).stream())
                .filter(at -> at.index() > counts && isFullyLoaded(at)), log)
                .map(snapshot -> engineDirectoryAt(snapshot.position())).orElse(recorded);
    }

    /// Whether the engine for a snapshot position was loaded completely. If it was, its snapshot
    /// file is deleted. A snapshot record in the log is no proof, because the member may have
    /// reached the same position through normal entries.
    private boolean isFullyLoaded(WalPosition at) {
        return !files.exists(snapshotFileAt(at));
    }

    private static Optional<WalSnapshot> newestSnapshot(Stream<WalPosition> found,
            WalDirectory log) {
        return found.flatMap(at -> Wal.findSnapshot(log, at).stream())
                .max(Comparator.comparingLong(WalSnapshot::index));
    }

    /// Loads the newest snapshot that the log knows into an engine that keeps no files.
    ///
    /// @return the position of that snapshot; empty if there is none
    Optional<WalPosition> loadNewestSnapshot(StorageEngine engine, WalDirectory log)
            throws IOException {
        Optional<WalSnapshot> newest = newestSnapshot(files.list(directory.snapDirectory()).stream()
                .flatMap(name -> snapshotPosition(name).stream()), log);
        if (newest.isPresent()) {
            WalSnapshot at = newest.get();
            LoadedSnapshot.load(files, snapshotFileAt(at.position()), new EngineLoader(engine),
                    new SnapshotMeta(at.index(), at.term(), ConfStates.decode(at.confState())),
                    Optional.empty(), ApplyRules.CURRENT);
        }
        return newest.map(WalSnapshot::position);
    }

    /// The directory of an engine that is loaded from a snapshot at this position.
    Path engineDirectoryAt(WalPosition at) {
        return directory.memberDirectory().resolve(provider.name() + "." + SnapshotName.of(at));
    }

    /// Whether this name in the directory `member` is that of an engine.
    boolean isEngine(String name) {
        return name.equals(provider.name()) || position(name).isPresent();
    }

    private Optional<WalPosition> position(String name) {
        String prefix = provider.name() + ".";
        return name.startsWith(prefix)
                ? SnapshotName.parse(name.substring(prefix.length())) : Optional.empty();
    }

    Path snapshotFileAt(WalPosition at) {
        return directory.snapDirectory().resolve(snapshotName(at));
    }

    static String snapshotName(WalPosition at) {
        return SnapshotName.of(at) + SNAPSHOT_SUFFIX;
    }

    static Optional<WalPosition> snapshotPosition(String name) {
        return name.endsWith(SNAPSHOT_SUFFIX)
                ? SnapshotName.parse(name.substring(0, name.length() - SNAPSHOT_SUFFIX.length()))
                : Optional.empty();
    }
}
