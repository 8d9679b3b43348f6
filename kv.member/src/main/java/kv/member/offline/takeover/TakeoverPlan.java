package kv.member.offline.takeover;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import kv.api.spi.storage.Capability;
import kv.api.spi.storage.StorageProvider;
import kv.store.bolt.BoltDamage;
import kv.store.bolt.BoltFile;
import kv.store.file.EtcdGuard;
import kv.store.file.FileAccess;
import kv.store.file.StoreRefusal;
import kv.store.wal.WalDirectory;

/// The facts about an etcd data directory that are read before its takeover. Both the real start
/// and the dry run begin with them.
///
/// @param member the state that the storage engine gets
/// @param databaseBytes the size of etcd's database
record TakeoverPlan(EtcdMember member, long databaseBytes) {

    /// Reads and checks the log and the rows of the database. Changes nothing.
    ///
    /// @param running whether etcd may be running, so that the result is only good for a preview
    /// @throws StoreRefusal if kvd cannot take the directory over
    static TakeoverPlan read(FileAccess files, Path root, WalDirectory log,
            StorageProvider provider, boolean running) throws IOException {
        if (!provider.capabilities().contains(Capability.DURABLE)) {
            throw new StoreRefusal(root, "is the directory of an etcd member, but"
                    + " storage engine " + provider.name() + " does not store its data on disk",
                    "start with another --storage-engine.");
        }
        new OriginalFiles(files, root).requireRoom();
        EtcdMember member =
                new EtcdMemberReader(files, EtcdGuard.path(root).getParent(), log).read(running);
        DatabaseMark.requireValidRows(files, member.database(), running);
        try (BoltFile file = BoltFile.open(files, member.database())) {
            return new TakeoverPlan(member, file.databaseBytes());
        } catch (BoltDamage damaged) {
            throw DatabaseMark.unreadable(member.database(), damaged);
        }
    }

    /// The disk space for the storage engine and for the copy of the log's last segment.
    long neededBytes() {
        return databaseBytes + WalDirectory.SEGMENT_BYTES;
    }

    /// Checks the free space, also in `member`, which may be on another file system.
    ///
    /// @throws StoreRefusal if there is too little
    void requireSpace(FileAccess files, Path root) throws IOException {
        requireSpaceIn(files, root);
        requireSpaceIn(files, root.resolve("member"));
    }

    private void requireSpaceIn(FileAccess files, Path directory) throws IOException {
        long free = files.freeBytes(directory);
        if (free < neededBytes()) {
            throw new StoreRefusal(directory, String.format(Locale.ROOT,
                    "has too little free space to take over etcd's data: %,d bytes are needed, %,d"
                            + " are free", neededBytes(), free),
                    "free space on that file system, or defragment the database with etcd first.");
        }
    }
}
