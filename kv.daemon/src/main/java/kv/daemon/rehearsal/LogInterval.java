package kv.daemon.rehearsal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import kv.api.pb.etcdserverpb.Metadata;
import kv.store.file.DiskFiles;
import kv.store.file.StoreRefusal;
import kv.store.schema.MemberRow;
import kv.store.wal.CopiedLog;
import kv.store.wal.EncodedEntry;
import kv.store.wal.WalDirectory;

/// The entries of etcd's log that lead from one snapshot to a later one. One thread at a time.
///
/// The later snapshot proves that these entries are committed. The log's own commit index is of no
/// use for that, because etcd writes it late.
final class LogInterval {

    private static final long BATCH_BYTES = 1 << 20;
    private static final String SAME_MEMBER = "take both snapshots and the log from one member";
    private static final String COPY_AGAIN = "copy all of member/wal after the later snapshot";

    private final EtcdSnapshot first;
    private final EtcdSnapshot later;
    private final CopiedLog log;

    /// @throws RehearsalRefusal if the files do not belong together, or entries are missing
    LogInterval(EtcdSnapshot first, EtcdSnapshot later, Path directory) throws IOException {
        this.first = first;
        this.later = later;
        try {
            log = new CopiedLog(WalDirectory.of(DiskFiles.INSTANCE, directory), first.index());
        } catch (StoreRefusal refusal) {
            throw new RehearsalRefusal(refusal.finding(), COPY_AGAIN);
        }
        requireOneCluster();
        requireAllEntries();
        requireSameTerm(first);
        requireSameTerm(later);
    }

    /// Compares the ids of members, because a snapshot does not have the id of its cluster.
    private void requireOneCluster() throws IOException {
        if (first.members().members().stream().map(MemberRow::id).noneMatch(later::knowsMember)) {
            throw new RehearsalRefusal("the snapshots are of different clusters: they have no"
                    + " member in common", SAME_MEMBER);
        }
        long writerId = Metadata.parseFrom(log.metadata()).getNodeID();
        if (!later.knowsMember(writerId)) {
            throw new RehearsalRefusal("the log is of a different cluster: its member "
                    + Long.toHexString(writerId) + " is not in " + later.path(), SAME_MEMBER);
        }
    }

    private void requireAllEntries() {
        if (entryCount() <= 0) {
            throw new RehearsalRefusal(later.path() + " (entry " + later.index() + ") is not later"
                    + " than " + first.path() + " (entry " + first.index() + ")", entryCount() < 0
                    ? "swap the snapshots" : "save the later snapshot after some writes");
        }
        if (log.firstIndex() > first.index() + 1) {
            throw new RehearsalRefusal("the log has a gap: " + first.path() + " ends at entry "
                    + first.index() + ", but the log begins at entry " + log.firstIndex(),
                    "save the snapshots closer together, because etcd deletes old log files");
        }
        if (log.lastIndex() < later.index()) {
            throw new RehearsalRefusal("the log is readable only up to entry " + log.lastIndex()
                    + ", but " + later.path() + " ends at entry " + later.index(), COPY_AGAIN);
        }
    }

    private void requireSameTerm(EtcdSnapshot snapshot) {
        long index = snapshot.index();
        if (!snapshot.isVersion34() && index >= log.firstIndex()
                && log.read(index, index, 0).getFirst().term() != snapshot.term()) {
            throw new RehearsalRefusal("the log and " + snapshot.path() + " have different"
                    + " histories: they disagree on the term of entry " + index, SAME_MEMBER);
        }
    }

    EtcdSnapshot later() {
        return later;
    }

    long entryCount() {
        return later.index() - first.index();
    }

    void forEachBatch(Consumer<List<EncodedEntry>> action) {
        forEachBatch(first.index(), later.index(), action);
    }

    private void forEachBatch(long afterIndex, long toIndex, Consumer<List<EncodedEntry>> action) {
        long readIndex = afterIndex;
        while (readIndex < toIndex) {
            List<EncodedEntry> batch = log.read(readIndex + 1, toIndex, BATCH_BYTES);
            action.accept(batch);
            readIndex = batch.getLast().index();
        }
    }

    /// What may differ between a correct replay and the later snapshot. etcd 3.4 stores its index
    /// only with changes of keys and users, so its snapshot may include the leases and compactions
    /// of later entries. Each of its members also hashes a password with a salt of its own.
    StateComparison.Exemptions exemptions() {
        Set<Long> leaseIds = new HashSet<>();
        if (later.isVersion34()) {
            var commands = new LoggedCommands(command -> {
                leaseIds.add(command.getLeaseGrant().getID());
                leaseIds.add(command.getLeaseRevoke().getID());
            });
            forEachBatch(later.index(), log.lastIndex(), commands::decode);
        }
        return new StateComparison.Exemptions(leaseIds, later.isVersion34(), first.isVersion34());
    }
}
