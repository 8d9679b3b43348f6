package kv.simulation.cluster;

import com.google.protobuf.ByteString;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.service.KvService;
import kv.member.MemberLoops;
import kv.member.loop.Loop;

/// Injects faults that imitate large entries and slow syncs: for a while, each turn in which a loop
/// has work blocks the loop's thread, so that a backlog builds up.
final class SlowLoopFaults {

    private static final long MAX_PERIOD_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long MAX_TURN_NS = TimeUnit.SECONDS.toNanos(4);
    private static final int LARGE_ENTRY_KEY_COUNT = 16;

    private SlowLoopFaults() {
    }

    /// Slows down apply, and proposes an entry that changes many keys.
    static void slowDownApply(Cluster cluster, Machine victim, SplittableRandom random) {
        slow(cluster, victim, victim.running().member().loops().apply(), random);
        TxnRequest.Builder large = TxnRequest.newBuilder();
        for (int key = 0; key < LARGE_ENTRY_KEY_COUNT; key++) {
            large.addSuccessBuilder().getRequestPutBuilder()
                    .setKey(ByteString.copyFromUtf8("large" + key))
                    .setValue(ByteString.copyFromUtf8("large." + random.nextLong()));
        }
        new Caller(cluster).call(victim, (services, call, reply) ->
                services.find(KvService.class).orElseThrow().txn(call, large.build(), reply),
                Caller.Outcome.of((TxnResponse answer) -> { }, () -> { }));
    }

    /// Slows down the syncs of the log.
    static void slowDownLog(Cluster cluster, Machine victim, SplittableRandom random) {
        MemberLoops loops = victim.running().member().loops();
        slow(cluster, victim,
                victim.founders().size() == 1 ? loops.walAfterApply() : loops.wal(), random);
    }

    private static void slow(Cluster cluster, Machine victim, Loop loop, SplittableRandom random) {
        long turnNs = random.nextLong(MAX_TURN_NS);
        long periodNs = random.nextLong(turnNs, MAX_PERIOD_NS);
        cluster.world().trace().add("m" + victim.number() + ": turns of "
                + loop.getClass().getSimpleName() + " take " + TimeUnit.NANOSECONDS.toMillis(turnNs)
                + " ms, for " + TimeUnit.NANOSECONDS.toMillis(periodNs) + " ms");
        victim.running().threads().forEach(thread -> thread.slowDown(loop, turnNs, periodNs));
    }
}
