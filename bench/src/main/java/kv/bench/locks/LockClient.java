package kv.bench.locks;

import com.google.protobuf.ByteString;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.v3lockpb.LockRequest;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.api.service.LockService;
import kv.bench.contest.ServerCluster;
import kv.bench.load.Clients;
import kv.client.call.Caller;

/// An impatient client of a lock. Thread-safe; each thread in [#runUntil] is one client.
///
/// @param members has one connection to each member
/// @param holdMs how long it keeps the lock
/// @param patienceMs its n-th call is cancelled after a random time of up to n times this
record LockClient(Clients members, LockJudge judge, int holdMs, int patienceMs) {

    private static final String NAME = "/bench/lock";
    /// A lease that ended would release its lock behind the judge's back.
    private static final long LEASE_TTL_S = TimeUnit.DAYS.toSeconds(365);
    private static final int GIVES_UP_ONE_IN = 5;
    private static final int CALLS_BEFORE_GIVING_UP = 2;
    private static final long CLEAN_UP_MS = 500;

    /// Each try has a new lease, whose revocation releases the lock or removes an abandoned key.
    void runUntil(long endNs) throws InterruptedException {
        while (System.nanoTime() - endNs < 0) {
            int member = ThreadLocalRandom.current().nextInt(ServerCluster.MEMBERS);
            long lease = members.caller(member).ask(LeaseService.class, LeaseService::leaseGrant,
                    LeaseGrantRequest.newBuilder().setTTL(LEASE_TTL_S).build()).getID();
            if (acquire(member, lease)) {
                judge.onGrant();
                TimeUnit.MILLISECONDS.sleep(holdMs);
                judge.onRelease();
            } else {
                TimeUnit.MILLISECONDS.sleep(CLEAN_UP_MS);
                judge.onAbandon(hasKey(member, lease));
            }
            members.caller(member).ask(LeaseService.class, LeaseService::leaseRevoke,
                    LeaseRevokeRequest.newBuilder().setID(lease).build());
        }
    }

    /// Asks one member after the other, and returns false if the client gives up.
    private boolean acquire(int member, long lease) throws InterruptedException {
        LockRequest request = LockRequest.newBuilder()
                .setName(ByteString.copyFromUtf8(NAME)).setLease(lease).build();
        ThreadLocalRandom random = ThreadLocalRandom.current();
        boolean givesUp = random.nextInt(GIVES_UP_ONE_IN) == 0;
        for (int attempt = 1; ; attempt++) {
            ClientCall call = ClientCall.unlimited();
            try {
                new Caller(members.caller(member + attempt).services(), () -> call)
                        .start(LockService.class, LockService::lock, request).future()
                        .get(random.nextLong(1000L * patienceMs * attempt), TimeUnit.MICROSECONDS);
                return true;
            } catch (TimeoutException impatient) {
                call.cancel();
                if (givesUp && attempt >= CALLS_BEFORE_GIVING_UP) {
                    return false;
                }
            } catch (ExecutionException failed) {
                // The clean-up of an earlier call may remove the key while this one waits.
                if (!failed.getMessage().contains("session is expired")) {
                    throw new IllegalStateException(failed.getCause());
                }
            }
        }
    }

    private boolean hasKey(int member, long lease) {
        ByteString key = ByteString.copyFromUtf8(NAME + "/" + Long.toHexString(lease));
        return members.caller(member).ask(KvService.class, KvService::range,
                RangeRequest.newBuilder().setKey(key).build()).getCount() > 0;
    }
}
