package kv.bench.calls;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.TxnRequest;

/// Writes what the loads read. Every server gets the same transactions in the same order, and the
/// keys are in a random order. Used by one thread.
record Filler(Client client, Inputs inputs) {

    /// The leases have the ids from 1 to this number.
    static final int LEASES = 5_000;
    static final long LEASE_TTL_S = 86_400;

    private static final int PUTS_PER_TXN = 100;
    private static final int GRANTS_IN_FLIGHT = 100;

    /// Writes the leases, and all keys but the random ones.
    void fill() throws InterruptedException {
        for (int first = 1; first <= LEASES; first += GRANTS_IN_FLIGHT) {
            for (GrpcStream<?> grant : IntStream.range(first, first + GRANTS_IN_FLIGHT)
                    .mapToObj(id -> client.open(Methods.GRANT).sendLast(
                            LeaseGrantRequest.newBuilder().setID(id).setTTL(LEASE_TTL_S)))
                    .toList()) {
                grant.take();
            }
        }
        put(inputs.small(), 0);
        put(inputs.leased(), 1);
        put(inputs.large(), 0);
        put(inputs.cachedSmall(), 0);
        put(inputs.cachedLarge(), 0);
    }

    void put(KeySet keys, long lease) throws InterruptedException {
        List<Integer> numbers = new ArrayList<>(IntStream.range(0, keys.count()).boxed().toList());
        Collections.shuffle(numbers, new SplittableRandom(inputs.seed()));
        for (List<Integer> some : numbers.stream().gather(Gatherers.windowFixed(PUTS_PER_TXN))
                .toList()) {
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            some.forEach(key -> txn.addSuccessBuilder()
                    .setRequestPut(keys.put(key).setLease(lease)));
            client.call(Methods.TXN, txn);
        }
    }
}
