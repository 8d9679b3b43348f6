package kv.member.offline.takeover;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import kv.member.cluster.Membership;
import kv.member.cluster.version.NewerVersion;
import kv.store.file.FileAccess;
import kv.store.file.StoreRefusal;
import kv.store.wal.EncodedEntry;
import kv.store.wal.Wal;
import kv.store.wal.WalContents;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalPosition;
import kv.store.wal.WalSnapshot;
import kv.transport.peer.PeerVersion;

/// Reads the state of a stopped etcd member, without changing a file. An instance is used for one
/// member.
///
/// The database contains the index of its newest entry. The log may have a newer snapshot record:
/// then etcd had received a snapshot from another member and was stopped before it could replace
/// its database.
final class EtcdMemberReader {

    /// Advice for the operator if files are lost.
    static final String REPLACE = "remove this member from the cluster and add it again with an"
            + " empty directory.";

    private final FileAccess files;
    private final Path snapDirectory;
    private final WalDirectory log;

    /// @param snapDirectory etcd's directory `member/snap`
    EtcdMemberReader(FileAccess files, Path snapDirectory, WalDirectory log) {
        this.files = files;
        this.snapDirectory = snapDirectory;
        this.log = log;
    }

    /// Reads and checks the log and the small tables of the database.
    ///
    /// @param running whether etcd may be running, so that the result is only good for a preview
    /// @throws StoreRefusal if the files are damaged or do not fit together
    EtcdMember read(boolean running) throws IOException {
        DatabaseMark mark = DatabaseMark.of(files, snapDirectory.resolve("db"));
        Predicate<EncodedEntry> needed =
                entry -> ReplayedMembers.concerns(entry) || LoggedApplyRules.maySetRules(entry);
        WalContents found = running ? Wal.inspectInUse(log, mark.index(), needed)
                : Wal.inspect(log, mark.index(), needed);
        // The state record may be older than the database, because etcd does not always sync it.
        long committed = Math.max(found.state().commit(), mark.index());
        long index = Math.max(mark.index(),
                snapshot(found, committed).map(WalSnapshot::index).orElse(0L));
        DatabaseMark newest = index == mark.index() ? mark : received(mark, index);
        Optional<Membership> listed = newest.listsMembers()
                ? ListedMembers.at(newest, found, index) : Optional.empty();
        var replayed = new ReplayedMembers(files, snapDirectory, log.path(), newest);
        Membership members = listed.isPresent() ? listed.get() : replayed.at(found, index);
        Membership later = replayed.after(members, found, index);
        PeerVersion.parse(later.version()).flatMap(NewerVersion::ofCluster).ifPresent(newer -> {
            throw DatabaseMark.tooNew(log.path(), newer);
        });
        return new EtcdMember(newest.database(), new WalPosition(index, term(found, index)),
                members, later, found.metadata(), LoggedApplyRules.at(found, index),
                found.state().term());
    }

    private DatabaseMark received(DatabaseMark old, long index) throws IOException {
        Path received =
                snapDirectory.resolve(String.format(Locale.ROOT, "%016x.snap.db", index));
        if (!files.exists(received)) {
            throw new StoreRefusal(old.database(), "ends at entry " + old.index()
                    + ", but the log continues after a snapshot at entry " + index,
                    "restore " + received + "; if it is lost, " + REPLACE);
        }
        return DatabaseMark.of(files, received);
    }

    private long term(WalContents found, long index) {
        Optional<WalSnapshot> record = snapshot(found, index);
        if (record.isPresent() && record.get().index() == index) {
            return record.get().term();
        }
        return found.earlier().reversed().stream()
                .filter(change -> change.index() <= index).findFirst().map(WalPosition::term)
                .orElseThrow(() -> new StoreRefusal(log.path(), "has no entry " + index
                        + ", up to which the database has applied it", REPLACE));
    }

    /// Finds the newest snapshot record at or before a log index.
    static Optional<WalSnapshot> snapshot(WalContents found, long upTo) {
        return found.snapshots().reversed().stream()
                .filter(record -> record.index() <= upTo).findFirst();
    }
}
