package kv.races.scenario;

import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.storage.StorageEngine;
import kv.member.cluster.Cluster;
import kv.member.cluster.LearnerLimit;
import kv.member.consensus.RaftEvent;
import kv.member.consensus.apply.Alarms;
import kv.member.consensus.apply.ApplyLoop;
import kv.member.consensus.apply.CommandMeter;
import kv.member.consensus.apply.EngineLoop;
import kv.member.consensus.apply.EngineMeter;
import kv.member.consensus.command.CommandPayload;
import kv.member.consensus.command.KeyCounts;
import kv.member.consensus.command.ProposalRegistry;
import kv.member.consensus.command.RequestMeters;
import kv.member.consensus.command.SlowRequests;
import kv.member.consensus.command.WriteAdmission;
import kv.member.loop.LoopThread;
import kv.member.loop.Stopwatch;
import kv.member.service.auth.token.SimpleTokens;
import kv.raft.model.Entry;
import kv.raft.model.EntryKind;
import kv.store.mvcc.Headers;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.rows.TableRows;

/// A store whose apply loop and engine loop run on their own threads, as in a cluster.
final class RunningStore implements AutoCloseable {

    final ManualClock clock = new ManualClock();
    final ProposalRegistry registry = new ProposalRegistry(new WriteAdmission(16 << 20));
    final MvccStore store;
    final ApplyLoop apply;
    final EngineLoop engine;

    private final LoopThread applyThread = Threads.loopThread("kvd-apply", clock);
    private final LoopThread engineThread = Threads.loopThread("kvd-engine", clock);
    private long lastIndex;

    RunningStore(StorageEngine storage, MvccOptions options) {
        this(storage, options, event -> { });
    }

    RunningStore(StorageEngine storage, MvccOptions options, Consumer<RaftEvent> raft) {
        store = MvccStore.open(storage, options, Headers.REVISION_ONLY);
        store.awaitEngineBy(engineThread::await);
        lastIndex = store.appliedIndex();
        apply = new ApplyLoop(applyParts(), raft, engineThread, applyThread);
        var times = new Stopwatch(clock, seconds -> { });
        engine = new EngineLoop(store.committer(),
                new EngineMeter(MetricRegistry.none(), times, times),
                new EngineLoop.SyncPolicy(Long.MAX_VALUE, 0, Long.MAX_VALUE, 1),
                () -> Long.MAX_VALUE, (position, bytes) -> { }, applyThread, engineThread);
        applyThread.start(List.of(Threads.withoutDeadlines(apply)));
        engineThread.start(List.of(Threads.withoutDeadlines(engine)));
    }

    private ApplyLoop.Parts applyParts() {
        MetricRegistry metrics = MetricRegistry.none();
        TableRows tables = store.view().tables();
        return new ApplyLoop.Parts(store, new Cluster(tables, new LearnerLimit(1)),
                new Alarms(tables), new SimpleTokens(Long.MAX_VALUE, clock, new Random(1), 0),
                registry, new CommandMeter(metrics, new RequestMeters(
                        clock, new KeyCounts(metrics), new SlowRequests(metrics, Long.MAX_VALUE))));
    }

    /// Queues a command as the next committed entry. One thread at a time.
    void commit(InternalRaftRequest.Builder command) {
        lastIndex++;
        apply.apply(List.of(
                new Entry(1, lastIndex, EntryKind.NORMAL, CommandPayload.of(command.build()))));
    }

    /// Runs a task on kvd-apply after all queued entries, and waits for its result.
    <T> T afterApply(Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, apply::afterAll).join();
    }

    /// Waits until the queued compactions have finished. No reader may hold a pin any more.
    void awaitCompactions() {
        afterApply(store::compactions).join();
    }

    @Override
    public void close() {
        applyThread.close();
        engineThread.close();
    }
}
