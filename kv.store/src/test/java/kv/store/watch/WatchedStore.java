package kv.store.watch;

import com.google.protobuf.ByteString;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.spi.memory.MemoryBudget;
import kv.api.spi.storage.Slice;
import kv.api.spi.storage.StorageEngine;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.bolt.EngineLoader;
import kv.store.mvcc.Headers;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.WriteTxn;
import kv.store.restore.LoadingIndexBuilder;
import kv.store.watch.event.PrevReader;

/// A store and event loops that run in single steps on the thread of the test.
final class WatchedStore {

    /// Limits that a few hundred bytes reach.
    static final WatchLimits LIMITS =
            new WatchLimits(1000, 2000, 1 << 20, 1 << 20, TimeUnit.SECONDS.toNanos(10),
                    new WatcherMemory(1L << 40), new MemoryBudget(1L << 40));

    private final StorageEngine engine;
    final MvccStore store;
    final Queue<Runnable> loopTasks = new ArrayDeque<>();
    final Queue<Runnable> readTasks = new ArrayDeque<>();
    final Queue<Runnable> liveReadTasks = new ArrayDeque<>();
    private final PrevReader catchUpPrevs = new PrevReader(readTasks::add);
    private final PrevReader livePrevs = new PrevReader(liveReadTasks::add);
    private final Executor loop = loopTasks::add;
    final Queue<WakeUp> wakeUps = new PriorityQueue<>(Comparator.comparingLong(WakeUp::dueNs));
    private long index;
    private long nowNs;

    record WakeUp(long dueNs, Runnable task) {
    }

    WatchedStore(long ringBytes) {
        this(ringBytes, new HeapEngine(HeapState.EMPTY));
    }

    WatchedStore(long ringBytes, HeapEngine engine) {
        this(MvccOptions.defaults().withWatchRingBytes(ringBytes), engine);
    }

    /// Creates a store without any cache.
    WatchedStore(long ringBytes, ColdDisk disk) {
        this(MvccOptions.defaults().withWatchRingBytes(ringBytes),
                disk.under(new HeapEngine(HeapState.EMPTY)), 0);
    }

    WatchedStore(MvccOptions options, HeapEngine engine) {
        this(options, engine, 1 << 16);
    }

    private WatchedStore(MvccOptions options, StorageEngine engine, long cacheBytes) {
        this.engine = engine;
        store = MvccStore.open(
                engine, options.withValueCacheBytes(cacheBytes), Headers.REVISION_ONLY);
        index = store.appliedIndex();
    }

    WatchedStore() {
        this(1 << 20);
    }

    WatchHub hub() {
        return hub(store.watch());
    }

    WatchHub hub(WatchLimits limits) {
        return new WatchHub(store.watch(), loop, shared(limits));
    }

    WatchHub hub(WatchFeed feed) {
        return new WatchHub(feed, loop, shared(LIMITS));
    }

    WatchHub.Shared shared(WatchLimits limits) {
        return new WatchHub.Shared(readTasks::add, catchUpPrevs, livePrevs, () -> nowNs,
                (on, delayNs, task) -> wakeUps.add(new WakeUp(nowNs + delayNs, task)), limits);
    }

    /// Applies one log entry.
    void apply(Consumer<WriteTxn> entry) {
        if (store.backlogged()) {
            publish();
        }
        while (store.backlogged()) {
            store.committer().doWork(() -> index);
        }
        WriteTxn txn = store.begin(++index, 1);
        entry.accept(txn);
        txn.end();
    }

    void publish() {
        store.publish();
        store.watch().turn(nowNs);
    }

    void put(String key, String value) {
        apply(txn -> txn.put(put(key, value, 0)));
        publish();
    }

    static PutRequest put(String key, String value, long lease) {
        return PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value)).setLease(lease).build();
    }

    void delete(String key, String end) {
        apply(txn -> txn.deleteRange(delete(key).toBuilder()
                .setRangeEnd(ByteString.copyFromUtf8(end)).build()));
        publish();
    }

    static DeleteRangeRequest delete(String key) {
        return DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
    }

    void compact(long revision) {
        apply(txn -> txn.compact(revision));
        publish();
    }

    /// Commits everything and completes all compactions that are not blocked.
    void settle() {
        publish();
        store.seal();
        boolean busy = true;
        while (busy) {
            busy = store.compactSlice() | store.committer().doWork(() -> index) > 0;
        }
    }

    /// Replaces the state by that of another member that is ahead, as after a snapshot.
    void replaceBy(WatchedStore other) {
        replaceBy(other, () -> { });
    }

    /// @param whileLoading runs once, if the new keys are loaded after the old ones were dropped
    void replaceBy(WatchedStore other, Runnable whileLoading) {
        Queue<Runnable> due = new ArrayDeque<>(List.of(whileLoading));
        Optional<LoadingIndexBuilder> keys = store.secondIndex();
        keys.ifPresent(loaded -> EngineLoader.ORDER.forEach(table ->
                other.engine.scan(table, new byte[0], null, (key, value) -> {
                    loaded.addRow(table, key, Slice.of(value));
                    return true;
                })));
        store.replaceBy(store.prepare((StorageEngine) Proxy.newProxyInstance(
                StorageEngine.class.getClassLoader(), new Class<?>[] {StorageEngine.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("scanBriefly") && !due.isEmpty()
                            && store.watch().reads().pins().retired()) {
                        due.remove().run();
                    }
                    return method.invoke(other.engine, arguments);
                }), keys));
        index = other.index;
        store.watch().turn(nowNs);
    }

    /// Advances the clock by this many milliseconds.
    void pass(long ms) {
        nowNs += TimeUnit.MILLISECONDS.toNanos(ms);
        store.watch().turn(nowNs);
        while (!wakeUps.isEmpty() && wakeUps.peek().dueNs() <= nowNs) {
            loopTasks.add(wakeUps.remove().task());
        }
        run();
    }

    /// Runs all pending work of event loops and readers.
    void run() {
        while (!loopTasks.isEmpty() || !readTasks.isEmpty() || !liveReadTasks.isEmpty()) {
            Queue<Runnable> reads = liveReadTasks.isEmpty() ? readTasks : liveReadTasks;
            Queue<Runnable> next = loopTasks.isEmpty() ? reads : loopTasks;
            next.poll().run();
        }
    }

    long revision() {
        return store.view().revision();
    }
}
