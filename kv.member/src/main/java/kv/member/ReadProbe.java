package kv.member;

import com.google.protobuf.ByteString;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.member.service.ReadLane;
import kv.member.service.ReadPool;
import kv.member.service.ReadThreads;
import kv.store.mvcc.ReadView;

/// Reads one key for a health check. Like a client's read, it stays on the caller's thread if it
/// needs no disk. But it queues while all read threads are busy, so that it notices if they hang.
/// Any thread.
///
/// @param caller the thread that has asked. A check that had to wait for its read index continues
///     on kvd-raft or kvd-apply, which must neither read nor write its response
record ReadProbe(Supplier<ReadView> view, ReadPool pool, ReadThreads threads, Thread caller) {

    private static final RangeRequest ONE_KEY =
            RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).setLimit(1).build();

    void run(CompletableFuture<Void> answered) {
        if (caller.equals(Thread.currentThread()) && threads.hasFreeThread(ReadLane.SHORT)
                && readsFromMemory()) {
            answered.complete(null);
            return;
        }
        pool.run(() -> {
            view.get().range(ONE_KEY);
            answered.complete(null);
        }, answered::completeExceptionally);
    }

    private boolean readsFromMemory() {
        try {
            return view.get().rangeInline(ONE_KEY).isPresent();
        } catch (KvException | IllegalStateException failed) {
            return false; // the pool reports the failure
        }
    }
}
