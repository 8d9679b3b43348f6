package kv.simulation.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.member.loop.Loop;
import kv.member.service.lease.expiry.Renewal;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests leases and writes while the single thread of a sole voter is blocked.
class OneThreadTest {

    private static final long SECOND_MS = 1_000;

    private final List<Long> renewedTtlsSeconds = new ArrayList<>();
    private final SimulatedMember world = new SimulatedMember(1);
    private final MemberUsers users = new MemberUsers(world);

    @BeforeEach
    void start() throws Exception {
        world.start();
        users.connect();
        world.awaitReady();
        assertEquals("", users.call("etcdserverpb.Lease/LeaseGrant",
                LeaseGrantRequest.newBuilder().setID(1).setTTL(5).build(), ""));
        runRounds(3, 100, () -> { });
    }

    /// Runs `count` rounds of the member's loops, in each of which the log sync takes `logMs`. The
    /// lease loop runs meanwhile.
    private void runRounds(int count, long logMs, Runnable eachSecond) {
        for (int i = 0; i < count; i++) {
            long startNs = world.nowNs();
            for (Loop loop : world.member().loopsOfOneThread()) {
                loop.doWork(startNs);
            }
            for (long leftMs = logMs; leftMs > 0; leftMs -= SECOND_MS) {
                world.rest(TimeUnit.MILLISECONDS.toNanos(Math.min(leftMs, SECOND_MS)));
                eachSecond.run();
                world.member().services().leases().doWork(world.nowNs());
            }
        }
    }

    private void renew() {
        world.member().services().leaseRouting().renewHere(
                new Renewal(1, Runnable::run, new Renewal.Outcome() {
                    @Override
                    public void renewed(long ttlSeconds) {
                        renewedTtlsSeconds.add(ttlSeconds);
                    }

                    @Override
                    public void refused(KvException reason) {
                        throw reason;
                    }
                }));
    }

    private boolean leaseExists() {
        return world.member().state().store().lessor().find(1).isPresent();
    }

    @Test
    void aLeaseIsRenewedDuringASync() {
        runRounds(1, 20_000, this::renew);
        assertEquals(Collections.nCopies(20, 5L), renewedTtlsSeconds);
        runRounds(10, 1, () -> { });
        assertTrue(leaseExists());
    }

    @Test
    void aLeaseExpiresAlthoughEachRoundIsLongerThanARequestMayTake() {
        runRounds(3, 20_000, () -> { });
        assertFalse(leaseExists());
    }

    @Test
    void allThatIsCommittedIsAppliedBeforeTheNextSync() throws Exception {
        var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a"))
                .setValue(ByteString.copyFrom(new byte[4_000])).build();
        for (int i = 0; i < 1_000; i++) { // more than Raft hands over for one turn of apply
            users.start("etcdserverpb.KV/Put", put, new ServedCall(world, ""));
        }
        runRounds(1, 0, () -> { });
        long syncedIndex = world.member().loops().wal().durableIndex();
        users.start("etcdserverpb.KV/Put", put, new ServedCall(world, ""));

        for (int i = 0; i < 10 && world.member().loops().wal().durableIndex() == syncedIndex; i++) {
            runRounds(1, 0, () -> { });
        }

        assertEquals(syncedIndex + 1, world.member().loops().wal().durableIndex());
        assertEquals(syncedIndex, world.member().state().store().view().appliedIndex());
    }
}
