package kv.member.backup;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import kv.member.backup.archive.PieceOrigin;
import kv.member.cluster.Membership;
import kv.member.consensus.WalLoop;
import kv.member.consensus.apply.ApplyLoop;
import kv.member.service.Reads;
import kv.member.upkeep.IntegrityChecks;
import kv.member.upkeep.KnownDataVerdicts;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.ReadView;
import kv.store.mvcc.StateSnapshot;
import kv.store.wal.EncodedEntry;

/// A running member as the source of its backup. Any thread.
///
/// @param term see [#leadingTerm]
/// @param settings see [#origin]
/// @param members see [#membership]
public record MemberBackupSource(MvccStore store, WalLoop wal, ApplyLoop apply, Reads reads,
        IntegrityChecks integrity, LongSupplier term, Supplier<PieceOrigin> settings,
        Supplier<Membership> members) implements BackupSource {

    /// The number of extra log segments kept for the backup: to bridge an outage of the target, and
    /// on followers so that they can continue the history when they are elected.
    private static final int SPARE_SEGMENTS = 8;

    /// Makes the log keep entries for the backup.
    public MemberBackupSource {
        wal.keepSpareSegments(SPARE_SEGMENTS);
    }

    @Override
    public long leadingTerm() {
        return term.getAsLong();
    }

    @Override
    public ReadView view() {
        return store.view();
    }

    @Override
    public long durableIndex() {
        return wal.durableIndex();
    }

    @Override
    public PieceOrigin origin() {
        return settings.get();
    }

    @Override
    public CompletableFuture<Void> catchUp() {
        return reads.catchUp();
    }

    @Override
    public CompletableFuture<List<EncodedEntry>> readEntries(long from, long to, long maxBytes) {
        CompletableFuture<List<EncodedEntry>> entries = new CompletableFuture<>();
        wal.read(from, to, maxBytes, entries::complete);
        return entries;
    }

    @Override
    public CompletableFuture<Boolean> checkDataDiffers() {
        return integrity.localDataDiffers();
    }

    @Override
    public KnownDataVerdicts verdicts() {
        return integrity.verdicts();
    }

    @Override
    public Membership membership() {
        return members.get();
    }

    @Override
    public CompletableFuture<StateSnapshot> snapshot() {
        // The snapshot gets the current time, so the state of a follower must be current.
        return leadingTerm() != 0 ? takeSnapshot() : catchUp().thenCompose(done -> takeSnapshot());
    }

    private CompletableFuture<StateSnapshot> takeSnapshot() {
        CompletableFuture<StateSnapshot> taken = new CompletableFuture<>();
        apply.run(() -> store.orderSnapshot(snapshot -> {
            snapshot.releaseHistory();
            taken.complete(snapshot);
        }));
        return taken;
    }
}
