package kv.member;

import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import kv.api.service.ClientCall;
import kv.api.spi.backup.BackupTarget;
import kv.member.archive.ApplyInputs;
import kv.member.archive.Origin;
import kv.member.backup.BackupSource;
import kv.member.backup.BackupWriter;
import kv.member.config.BackupConfig;
import kv.member.config.ClusterState;
import kv.member.config.Version;
import kv.member.loop.Wakeup;
import kv.member.service.Reads;
import kv.store.memory.Share;
import kv.store.mvcc.ReadView;
import kv.store.mvcc.StateSnapshot;
import kv.store.wal.EncodedEntry;

/// Connects the continuous backup to a member. Any thread.
final class MemberBackup implements BackupSource {

    /// Segments of the log that are kept for the backup: for an outage of the target, and on
    /// followers so that they can continue the history when they are elected.
    private static final int SPARE_SEGMENTS = 8;
    private static final long MAX_PIECE_BYTES = 8 << 20;

    private final OpenedMember member;
    private final Reads reads;
    private final BackupConfig config;

    MemberBackup(OpenedMember member, Reads reads) {
        this.member = member;
        this.reads = reads;
        this.config = member.config().storage().backup().orElseThrow();
    }

    BackupWriter writer(BackupTarget target, Executor blocking, Wakeup thread) {
        MemberEnvironment world = member.world();
        member.loops().wal().keepSpareSegments(SPARE_SEGMENTS);
        // A member that leads does not rebuild its index, so that share is free.
        long pieceBytes = Math.min(MAX_PIECE_BYTES, Math.min(
                world.memory().bytes(Share.RECOVERY) / 2, world.limits().segmentBytes() / 4));
        var settings = new BackupWriter.Settings(config, pieceBytes,
                member.config().cluster().state() == ClusterState.FORCED);
        var random = new SplittableRandom(world.random().nextInt(Integer.MAX_VALUE));
        return new BackupWriter(this, target, settings, new BackupWriter.Environment(
                world.clock(), random, world.metrics(), blocking, thread));
    }

    @Override
    public long leadingTerm() {
        return member.leadingTerm();
    }

    @Override
    public ReadView view() {
        return member.state().store().view();
    }

    @Override
    public long durableIndex() {
        return member.loops().wal().durableIndex();
    }

    @Override
    public Origin origin() {
        return new Origin(member.state().recoveredLog().clusterId(), member.id(), Version.own(),
                config.retentionMs(), new ApplyInputs(
                        member.config().timing().minLeaseTtlSeconds(),
                        member.config().limits().maxLearners(),
                        member.state().cluster().assumedRules().encode()));
    }

    @Override
    public CompletableFuture<Void> catchUp() {
        CompletableFuture<Void> confirmed = new CompletableFuture<>();
        reads.linearizable(ClientCall.unlimited(), () -> confirmed.complete(null),
                confirmed::completeExceptionally);
        return confirmed;
    }

    @Override
    public CompletableFuture<List<EncodedEntry>> read(long from, long to, long maxBytes) {
        CompletableFuture<List<EncodedEntry>> entries = new CompletableFuture<>();
        member.loops().wal().read(from, to, maxBytes, entries::complete);
        return entries;
    }

    @Override
    public CompletableFuture<Boolean> differs() {
        return MemberIntegrity.differs(member);
    }

    @Override
    public CompletableFuture<StateSnapshot> snapshot() {
        CompletableFuture<StateSnapshot> taken = new CompletableFuture<>();
        member.loops().apply().run(() -> member.state().store().orderSnapshot(snapshot -> {
            snapshot.releaseHistory();
            taken.complete(snapshot);
        }));
        return taken;
    }
}
