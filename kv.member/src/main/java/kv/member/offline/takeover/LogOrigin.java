package kv.member.offline.takeover;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.Table;
import kv.member.consensus.RecoveredLog;
import kv.member.offline.TrialReplay;
import kv.store.bolt.BoltFile;
import kv.store.bolt.EngineLoader.Contents;
import kv.store.file.DataDirectory;
import kv.store.file.EtcdGuard;
import kv.store.file.FileAccess;
import kv.store.memory.MemoryPlan;
import kv.store.schema.ClusterRows;
import kv.store.wal.EncodedEntry;
import kv.store.wal.SalvagedLog;
import kv.store.wal.Wal;
import kv.store.wal.WalContents;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalPosition;

/// Whether a storage engine's data was produced by the entries of a given log.
///
/// Index and term do not tell. If etcd's files are copied back after a takeover, etcd elects the
/// same term as kvd did, and writes other entries at the same indexes. So the entries are applied
/// once more, to the database in `etcd-original` or from entry 1, and the results are compared.
enum LogOrigin {

    /// The entries of the log lead to the engine's data.
    SAME_HISTORY,
    /// The entries of the log lead to other data, or end before the engine's last entry.
    OTHER_HISTORY,
    /// Entries for the comparison are gone, or would not fit into memory.
    UNKNOWN;

    /// The compared entries may take the heap divided by this; their rows take as much again.
    private static final int HEAP_DIVISOR = 8;
    private static final int ENTRY_OVERHEAD_BYTES = 64;

    /// Compares a log with a storage engine, and changes nothing. etcd may be running.
    ///
    /// @param root the data directory
    /// @throws kv.store.file.StoreRefusal if a log is damaged
    static LogOrigin of(Path root, WalDirectory log, StorageEngine engine) throws IOException {
        if (!log.holdsLog()) {
            return UNKNOWN;
        }
        WalPosition applied = RecoveredLog.appliedTo(engine);
        if (readEntryAt(log, 0).last().index() < applied.index()) {
            return SalvagedLog.read(log).damage().isEmpty() ? OTHER_HISTORY : UNKNOWN;
        }
        Optional<EtcdMember> taken = takenOverMember(root, log)
                .filter(member -> member.at().index() <= applied.index());
        WalPosition base = taken.map(EtcdMember::at).orElse(WalPosition.START);
        Optional<List<EncodedEntry>> found = entriesBetween(log, base.index(), applied.index());
        if (found.isEmpty()) {
            return UNKNOWN;
        }
        List<EncodedEntry> entries = found.get();
        boolean same = (entries.isEmpty() || entries.getLast().term() == applied.term())
                && replayMatches(log.files(), taken, entries, engine);
        return same ? SAME_HISTORY : OTHER_HISTORY;
    }

    /// The etcd member kept in `etcd-original`, if the given log continues that member's log. It
    /// does not after a restore, or if an older copy of etcd's files was put back.
    private static Optional<EtcdMember> takenOverMember(Path root, WalDirectory log)
            throws IOException {
        Path database = EtcdGuard.path(DataDirectory.etcdOriginal(root));
        Path snap = database.getParent();
        WalDirectory kept = WalDirectory.of(log.files(), snap.resolveSibling("wal"));
        if (!log.files().exists(database) || !kept.holdsLog()) {
            return Optional.empty();
        }
        EtcdMember member = new EtcdMemberReader(log.files(), snap, kept).read(false);
        WalContents now = readEntryAt(log, member.at().index());
        return Optional.of(member).filter(etcdMember -> now.metadata().equals(member.metadata())
                && now.entries().equals(readEntryAt(kept, member.at().index()).entries()));
    }

    private static WalContents readEntryAt(WalDirectory log, long index) {
        return Wal.inspectInUse(log, 0, entry -> entry.index() == index);
    }

    /// The entries after `base` up to `last`; empty unless all are there and fit into memory.
    private static Optional<List<EncodedEntry>> entriesBetween(WalDirectory log, long base,
            long last) {
        var room = new AtomicLong(MemoryPlan.ofProcess().heapBytes() / HEAP_DIVISOR);
        WalContents found = Wal.inspectInUse(log, 0, entry -> entry.index() > base
                && entry.index() <= last
                && room.addAndGet(-entry.sizeBytes() - ENTRY_OVERHEAD_BYTES) >= 0);
        return Optional.of(found.entries()).filter(entries -> entries.size() == last - base
                && ReplayedMembers.continuesAfter(found, base));
    }

    private static boolean replayMatches(FileAccess files, Optional<EtcdMember> taken,
            List<EncodedEntry> entries, StorageEngine engine) throws IOException {
        if (taken.isEmpty()) {
            return new TrialReplay().leadsTo(engine, entries);
        }
        EtcdMember member = taken.get();
        try (BoltFile file = BoltFile.open(files, member.database())) {
            var contents = member.contents(file);
            return new TrialReplay(file, withRulesOf(engine, contents)).leadsTo(engine, entries);
        }
    }

    /// Removes the apply rules from the loaded contents if the engine has none. Releases of level 0
    /// stored no apply rules, and did not follow those of etcd 3.4.
    private static Contents withRulesOf(StorageEngine engine, Contents loaded) {
        byte[] rules = ClusterRows.key(ClusterRows.APPLY_RULES);
        return engine.get(Table.CLUSTER, rules) != null ? loaded : new Contents(loaded.left(),
                loaded.added().stream().filter(row -> !Arrays.equals(row.key(), rules)).toList(),
                loaded.consistentIndex());
    }
}
