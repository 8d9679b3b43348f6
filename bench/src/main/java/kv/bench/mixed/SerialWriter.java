package kv.bench.mixed;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.IntFunction;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.client.call.Caller;

/// Sends the [MixedWrites] one after the other, ten a second, which is about 1 MB of log.
///
/// Each write is a transaction that also compares and increments the version of a counter key. So a
/// write can be retried at another member without being applied twice, and the next write notices
/// if an acknowledged write was lost. One thread runs the writer; any thread may stop it and read
/// its counts.
final class SerialWriter implements Runnable {

    private static final String COUNTER_KEY = "/counter";
    private static final long WRITE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /// Longest delay that the writer makes up for by writing faster. The average rate must stay
    /// constant, because the backup's size depends on it.
    private static final long MAX_CATCH_UP_NS = TimeUnit.SECONDS.toNanos(20);
    private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(3);
    private static final int LEASE_SECONDS = 20;
    private static final int ROUNDS_PER_LEASE = 20;

    private final MixedWrites writes;
    private final IntFunction<Caller> members;
    private final AtomicLong acknowledgedCount = new AtomicLong();
    private final AtomicLong noSpaceCount = new AtomicLong();
    private final AtomicLong retryCount = new AtomicLong();
    private final AtomicLong lostWriteCount = new AtomicLong();
    private long counterVersion;
    private int memberNumber;
    private long dueNs = System.nanoTime();
    private volatile boolean stopped;

    /// @param members maps any number to a member's caller; successive numbers give different
    ///     members
    SerialWriter(MixedWrites writes, IntFunction<Caller> members) {
        this.writes = writes;
        this.members = members;
    }

    @Override
    public void run() {
        long leaseId = 0;
        for (int round = 0; !stopped; round++) {
            if (round % ROUNDS_PER_LEASE == 0) {
                leaseId = retryUntilAccepted(member -> member.ask(LeaseService.class,
                        LeaseService::leaseGrant,
                        LeaseGrantRequest.newBuilder().setTTL(LEASE_SECONDS).build())).getID();
                memberNumber++;
            }
            write(writes.jsonValues());
            write(writes.randomValues());
            write(writes.longKeys());
            write(writes.failedTransaction());
            write(writes.fillOrDeleteFolder());
            writeUnlessExpired(writes.leasedKeys(leaseId));
        }
    }

    /// Makes [#run()] return after its current round.
    void stop() {
        stopped = true;
    }

    long noSpaceCount() {
        return noSpaceCount.get();
    }

    long lostWriteCount() {
        return lostWriteCount.get();
    }

    @Override
    public String toString() {
        return acknowledgedCount + " writes acknowledged, " + lostWriteCount + " lost, "
                + noSpaceCount + " attempts refused for space, "
                + retryCount + " repeated after other errors";
    }

    private void writeUnlessExpired(List<RequestOp> operations) {
        try {
            write(operations);
        } catch (KvException _) {
            // The lease has expired while the cluster had no leader.
        }
    }

    private void write(List<RequestOp> operations) {
        dueNs = Math.max(dueNs + WRITE_INTERVAL_NS, System.nanoTime() - MAX_CATCH_UP_NS);
        LockSupport.parkNanos(dueNs - System.nanoTime());
        long found = send(operations);
        while (found != counterVersion + 1) {
            lostWriteCount.addAndGet(Math.abs(counterVersion - found));
            counterVersion = found;
            found = send(operations);
        }
        counterVersion = found;
        acknowledgedCount.incrementAndGet();
    }

    /// @return the version of the counter key after the transaction
    private long send(List<RequestOp> operations) {
        ByteString counter = ByteString.copyFromUtf8(COUNTER_KEY);
        TxnRequest request = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder().setKey(counter)
                        .setTarget(Compare.CompareTarget.VERSION).setVersion(counterVersion))
                .addAllSuccess(operations)
                .addSuccess(MixedWrites.put(COUNTER_KEY, ByteString.EMPTY, 0))
                .addFailure(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setKey(counter)))
                .build();
        TxnResponse response =
                retryUntilAccepted(member -> member.ask(KvService.class, KvService::txn, request));
        return response.getSucceeded() ? counterVersion + 1
                : response.getResponses(0).getResponseRange().getKvsList().stream()
                        .mapToLong(row -> row.getVersion()).sum();
    }

    /// Retries a call at one member after another, until it succeeds.
    ///
    /// @throws KvException if the call refers to a lease that does not exist
    private <A> A retryUntilAccepted(Function<Caller, A> call) {
        long startNs = System.nanoTime();
        while (true) {
            try {
                return call.apply(members.apply(memberNumber));
            } catch (KvException failure) {
                ErrorCode code = failure.code().orElse(null);
                if (code == ErrorCode.LEASE_NOT_FOUND) {
                    throw failure;
                }
                (code == ErrorCode.NO_SPACE ? noSpaceCount : retryCount).incrementAndGet();
                if (System.nanoTime() - startNs > RETRY_TIMEOUT.toNanos()) {
                    throw new IllegalStateException(
                            "no member accepts a write for " + RETRY_TIMEOUT.toMinutes()
                                    + " minutes: " + failure.getMessage(), failure);
                }
                memberNumber++;
                LockSupport.parkNanos(WRITE_INTERVAL_NS);
            }
        }
    }
}
