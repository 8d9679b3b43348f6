package kv.member.service.maintenance;

import com.google.protobuf.MessageLite;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.api.pb.etcdserverpb.HashResponse;
import kv.api.service.CallContext;
import kv.api.service.Reply;
import kv.member.consensus.apply.ApplyLoop;
import kv.member.loop.Stopwatch;
import kv.member.service.ReadLane;
import kv.member.service.ServiceContext;
import kv.store.engine.KvHash;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.StateSnapshot;

/// Computes hashes of the stored state on `kvd-hash`, each from its own snapshot. Any thread.
///
/// Limits the number of pending calls, because each keeps a snapshot open, and with it the data
/// that is compacted in the meantime.
public final class StateHashes {

    private static final int MAX_PENDING = 16;

    private final ServiceContext context;
    private final ApplyLoop apply;
    private final MvccStore store;
    private final Stopwatch times;
    private final Stopwatch keyTimes;
    private final Semaphore free = new Semaphore(MAX_PENDING);

    /// @param apply the loop that requests the snapshots, between two batches
    /// @param store the store that creates the snapshots
    /// @param times measures `Hash` requests
    /// @param keyTimes measures `HashKV` requests
    public StateHashes(ServiceContext context, ApplyLoop apply, MvccStore store, Stopwatch times,
            Stopwatch keyTimes) {
        this.context = context;
        this.apply = apply;
        this.store = store;
        this.times = times;
        this.keyTimes = keyTimes;
    }

    void hash(CallContext call, Reply<HashResponse> reply) {
        onSnapshot(call, reply, times, snapshot -> HashResponse.newBuilder()
                .setHeader(context.headers().at(snapshot.position().revision()))
                .setHash(snapshot.hash())
                .build());
    }

    void hashKv(CallContext call, HashKVRequest request, Reply<HashKVResponse> reply) {
        onSnapshot(call, reply, keyTimes, snapshot -> {
            KvHash hash = snapshot.hashKv(request.getRevision());
            return HashKVResponse.newBuilder()
                    .setHeader(context.headers().at(snapshot.position().revision()))
                    .setHash(hash.hash())
                    .setCompactRevision(hash.compactRevision())
                    .setHashRevision(hash.revision())
                    .build();
        });
    }

    private <M extends MessageLite> void onSnapshot(CallContext call, Reply<M> reply,
            Stopwatch stopwatch, Function<StateSnapshot, M> response) {
        if (!free.tryAcquire()) {
            reply.fail(new KvException(ErrorCode.TOO_MANY_REQUESTS));
            return;
        }
        Consumer<KvException> refuse = reply::fail;
        apply.run(() -> store.orderSnapshot(snapshot -> context.pool().run(ReadLane.HASH, () -> {
            snapshot.giveUpWhen(call::cancelled);
            M message = compute(snapshot, stopwatch, response);
            free.release();
            call.loop().execute(() -> reply.complete(message));
        }, refusal -> {
            snapshot.close();
            free.release();
            refuse.accept(refusal);
        })));
    }

    private static <M> M compute(
            StateSnapshot snapshot, Stopwatch stopwatch, Function<StateSnapshot, M> response) {
        try (snapshot) {
            long startNs = stopwatch.start();
            M message = response.apply(snapshot);
            stopwatch.stop(startNs);
            return message;
        }
    }
}
