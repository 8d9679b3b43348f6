package kv.member.offline;

import java.util.List;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.storage.StorageEngine;
import kv.member.cluster.Cluster;
import kv.member.cluster.LearnerLimit;
import kv.member.cluster.version.ApplyRules;
import kv.member.consensus.WalLoop;
import kv.member.consensus.apply.Alarms;
import kv.member.consensus.apply.ApplyLoop;
import kv.member.consensus.apply.CommandMeter;
import kv.member.consensus.command.KeyCounts;
import kv.member.consensus.command.ProposalRegistry;
import kv.member.consensus.command.RequestMeters;
import kv.member.consensus.command.SlowRequests;
import kv.member.consensus.command.WriteAdmission;
import kv.member.loop.Clock;
import kv.member.loop.Wakeup;
import kv.member.service.Headers;
import kv.member.service.auth.token.NoTokens;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.rows.TableRows;
import kv.store.wal.EncodedEntry;

/// Applies entries to an engine with the [ApplyLoop] of a running member, turn by turn on the
/// caller's thread. A compaction is accepted but not run, as if the member had stopped just then.
final class LogReplay {

    static final int BATCH_ENTRIES = 1024;

    private final MvccStore store;
    private final ApplyLoop loop;

    LogReplay(StorageEngine engine, MvccOptions options) {
        this(MvccStore.open(engine, options, Headers.REVISION_ONLY), new LearnerLimit(1),
                ApplyRules.CURRENT);
    }

    /// @param assumed see [kv.member.cluster.ActiveApplyRules#assume]
    LogReplay(MvccStore store, LearnerLimit learners, ApplyRules assumed) {
        this.store = store;
        store.hashCompactionsWhile(() -> false);
        TableRows tables = store.view().tables();
        Cluster cluster = new Cluster(tables, learners);
        cluster.standingRules().assume(assumed);
        MetricRegistry none = MetricRegistry.none();
        RequestMeters meters = new RequestMeters(
                Clock.SYSTEM, new KeyCounts(none), new SlowRequests(none, Long.MAX_VALUE));
        loop = new ApplyLoop(new ApplyLoop.Parts(store, cluster,
                new Alarms(tables), new NoTokens(), new ProposalRegistry(new WriteAdmission(0)),
                new CommandMeter(none, meters)), event -> { }, Wakeup.NONE, Wakeup.NONE);
    }

    /// Applies the entries that follow those applied so far, and commits them to the engine.
    ///
    /// @throws kv.raft.model.InvariantError if this version cannot apply one of them
    void apply(List<EncodedEntry> entries) {
        apply(entries, () -> { });
    }

    /// Like [#apply(List)].
    ///
    /// @param afterBatch runs whenever a batch of changes is committed
    void apply(List<EncodedEntry> entries, Runnable afterBatch) {
        for (int i = 0; i < entries.size(); i += BATCH_ENTRIES) {
            List<EncodedEntry> some =
                    entries.subList(i, Math.min(entries.size(), i + BATCH_ENTRIES));
            loop.apply(WalLoop.decode(some));
            while (store.appliedIndex() < some.getLast().index()) { // a full batch ends a turn
                loop.doWork(0);
                store.seal();
                store.committer().finishBatches(() -> Long.MAX_VALUE);
                afterBatch.run();
            }
        }
    }

    /// Whether this member is the only voter after the entries applied so far.
    boolean isSoleVoter(long memberId) {
        return store.confState().filter(state -> state.voters().equals(List.of(memberId))
                && state.votersOutgoing().isEmpty()).isPresent();
    }
}
