package kv.member.storage.snapshot;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.SnapshotResponse;
import kv.api.service.CallContext;
import kv.api.service.ReplyStream;
import kv.api.spi.storage.StorageSnapshot;
import kv.member.consensus.apply.ApplyLoop;
import kv.member.loop.Loop;
import kv.member.loop.Stopwatch;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.StateSnapshot;

/// The snapshots that are being sent to clients. Runs on the thread kvd-engine, which owns the
/// snapshots of the storage engine. Cancels calls whose client has read nothing for a minute,
/// because an open snapshot prevents the engine from freeing deleted data.
///
/// At most eight are sent at a time. Each uses a limited amount of memory.
public final class SnapshotStreams implements Loop {

    /// The time after which a call is cancelled if its client has read nothing.
    public static final long STALL_NS = TimeUnit.SECONDS.toNanos(60);

    private static final long LOOK_NS = TimeUnit.SECONDS.toNanos(5);
    private static final int MAX_STREAMS = 8;
    private static final int FEWEST_THREADS = 2;
    private static final KvException STALLED = new KvException(StatusCode.DEADLINE_EXCEEDED,
            "the client has read no snapshot data for a minute");

    private final ApplyLoop apply;
    private final MvccStore store;
    private final Readers readers;
    private final Stopwatch times;
    private final SnapshotGate gate;
    private final AtomicInteger running = new AtomicInteger();
    private final List<Watched> watched = new ArrayList<>();
    private long nextLookNs = Long.MAX_VALUE;

    /// @param apply creates snapshots of a single state
    /// @param readers threads that read the data
    /// @param times measures each snapshot, from its first byte to its end
    public SnapshotStreams(ApplyLoop apply, MvccStore store, Readers readers, Stopwatch times,
            SnapshotGate gate) {
        this.gate = gate;
        this.apply = apply;
        this.store = store;
        this.readers = readers;
        this.times = times;
    }

    private static final class Watched {

        private final SnapshotSending sending;
        private long sentChunks = -1;
        private long sinceNs;

        Watched(SnapshotSending sending) {
            this.sending = sending;
        }

        void check(long nowNs) {
            if (sending.sentChunks() != sentChunks) {
                sentChunks = sending.sentChunks();
                sinceNs = nowNs;
            } else if (nowNs - sinceNs >= STALL_NS) {
                sending.cancel(STALLED);
            }
        }
    }

    /// Sends the newest state to a client, unless too many are being sent or the gate refuses. Any
    /// thread.
    ///
    /// @param checkCaller throws a [KvException] if the client may not read the newest state. It
    ///     runs when that state is taken, which may be many entries after the call has arrived
    public void send(CallContext call, ReplyStream<SnapshotResponse> reply, Runnable checkCaller) {
        if (running.incrementAndGet() > MAX_STREAMS) {
            running.decrementAndGet();
            reply.fail(new KvException(ErrorCode.TOO_MANY_REQUESTS));
            return;
        }
        apply.run(() -> {
            try {
                checkCaller.run();
            } catch (KvException refusal) {
                running.decrementAndGet();
                reply.fail(refusal);
                return;
            }
            store.orderSnapshot(snapshot -> begin(call, reply, snapshot));
        });
    }

    private void begin(
            CallContext call, ReplyStream<SnapshotResponse> reply, StateSnapshot snapshot) {
        long startNs = times.start();
        SnapshotSending sending = new SnapshotSending(
                call, reply, rowsOf(snapshot), readers, gate, () -> {
                    running.decrementAndGet();
                    times.stop(startNs);
                });
        watched.add(new Watched(sending));
        nextLookNs = Long.MIN_VALUE;
        sending.start();
    }

    /// The sizes in the index hold back compactions until they are listed. So a snapshot that may
    /// have to wait for a thread takes them from the engine.
    private StorageSnapshot rowsOf(StateSnapshot snapshot) {
        if (running.get() <= FEWEST_THREADS) {
            return snapshot.rowsForFile();
        }
        snapshot.releaseHistory();
        return snapshot.rows();
    }

    @Override
    public int doWork(long nowNs) {
        if (watched.isEmpty() || nowNs < nextLookNs) {
            return 0;
        }
        nextLookNs = nowNs + LOOK_NS;
        for (Iterator<Watched> all = watched.iterator(); all.hasNext();) {
            Watched one = all.next();
            one.check(nowNs);
            if (one.sending.ended()) {
                all.remove();
            }
        }
        return 1;
    }

    @Override
    public long nextDeadlineNs() {
        return watched.isEmpty() ? Long.MAX_VALUE : nextLookNs;
    }

    @Override
    public void onClose() {
        watched.forEach(one -> one.sending.cancel(new KvException(ErrorCode.STOPPED)));
    }
}
