package kv.bench.large;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.service.AwaitedReply;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;

/// Fills a server as fast as it allows. Keys are put in transactions of up to a hundred, so that
/// millions take minutes instead of hours. Used by one thread.
///
/// @param progress receives a line for the user from time to time
public record BulkLoad(Clients clients, Consumer<String> progress) {

    private static final int PUTS_PER_TXN = 100;
    /// Keys and values of a transaction. Servers refuse a request of more than 1.5 MiB.
    private static final int BYTES_PER_TXN = 1 << 20;
    private static final int TXNS_IN_FLIGHT = 10;
    private static final long LEASE_TTL_S = TimeUnit.DAYS.toSeconds(1);
    private static final long PROGRESS_NS = TimeUnit.SECONDS.toNanos(30);
    private static final int ATTEMPTS = 10;

    /// Puts every key once.
    public void keys(KeySpace space) {
        put(space, number -> 0);
    }

    /// Grants a lease for every key, with ids from 1 on, and puts the key with it.
    void leasedKeys(KeySpace space) {
        send(space.keys(), Sizes.CLIENTS, number -> clients.caller(number).start(
                LeaseService.class, LeaseService::leaseGrant,
                LeaseGrantRequest.newBuilder().setID(number + 1).setTTL(LEASE_TTL_S).build()));
        put(space, number -> number + 1);
    }

    private void put(KeySpace space, IntUnaryOperator leaseOfKey) {
        SplittableRandom random = new SplittableRandom();
        send(transactions(space), TXNS_IN_FLIGHT, number -> clients.caller(number).start(
                KvService.class, KvService::txn, transaction(space, number, leaseOfKey, random)));
    }

    /// The number of transactions that put all keys.
    static int transactions(KeySpace space) {
        return Math.ceilDiv(space.keys(), putsPerTxn(space));
    }

    static TxnRequest transaction(
            KeySpace space, int number, IntUnaryOperator leaseOfKey, SplittableRandom random) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        int first = number * putsPerTxn(space);
        for (int key = first; key < Math.min(first + putsPerTxn(space), space.keys()); key++) {
            txn.addSuccess(RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder()
                    .setKey(space.key(key)).setValue(space.value(random))
                    .setLease(leaseOfKey.applyAsInt(key))));
        }
        return txn.build();
    }

    private static int putsPerTxn(KeySpace space) {
        return Math.clamp(BYTES_PER_TXN / (space.keyBytes() + space.valueBytes()), 1, PUTS_PER_TXN);
    }

    private void send(int count, int inFlight, IntFunction<AwaitedReply<?>> request) {
        ArrayDeque<AwaitedReply<?>> replies = new ArrayDeque<>();
        long reportedNs = System.nanoTime();
        for (int done = 0; done < count; done++) {
            while (replies.size() < Math.min(inFlight, count - done)) {
                replies.add(request.apply(done + replies.size()));
            }
            await(replies.remove(), done, request);
            if (System.nanoTime() - reportedNs > PROGRESS_NS) {
                reportedNs = System.nanoTime();
                progress.accept("  loading: " + 100L * done / count + " %");
            }
        }
    }

    /// Waits for a response. Repeats a request that was lost, for example with its leader.
    private void await(AwaitedReply<?> first, int number, IntFunction<AwaitedReply<?>> request) {
        for (int attempt = 1; ; attempt++) {
            try {
                (attempt == 1 ? first : request.apply(number)).await();
                return;
            } catch (KvException refusal) {
                if (refusal.code().equals(Optional.of(ErrorCode.LEASE_EXISTS))) {
                    return; // only the response to the previous attempt was lost
                }
                if (attempt == ATTEMPTS) {
                    throw refusal;
                }
                progress.accept("  repeating a request: " + refusal.getMessage());
            }
        }
    }
}
