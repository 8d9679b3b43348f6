package kv.member.upkeep;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import kv.member.loop.Loop;
import kv.member.upkeep.DigestMonitor.ComparisonResult;
import kv.member.upkeep.DigestMonitor.MemberChecksums;
import kv.store.engine.CompactionDigest;
import kv.store.engine.KvHash;
import org.junit.jupiter.api.Test;

class DigestMonitorTest {

    private static final KvHash GOOD_10 = new KvHash(1, 10, -1);
    private static final KvHash BAD_10 = new KvHash(2, 10, -1);
    private static final KvHash GOOD_20 = new KvHash(3, 20, 10);
    private static final CompactionDigest DIGEST_20 = new CompactionDigest(5, 20, 25);

    private static MemberChecksums held(String member, KvHash... hashes) {
        return new MemberChecksums(member, List.of(hashes), List.of(), true, false, false);
    }

    private static MemberChecksums held(String member, CompactionDigest digest, KvHash... hashes) {
        return new MemberChecksums(member, List.of(hashes), List.of(digest), true, false, false);
    }

    private static ComparisonResult compare(MemberChecksums... members) {
        return DigestMonitor.compare(List.of(members));
    }

    @Test
    void theMemberOutsideTheMajorityIsNamedEvenIfItLags() {
        assertEquals(new ComparisonResult(10, List.of("a"), true),
                compare(held("a", BAD_10), held("b", GOOD_10), held("c", GOOD_10)));
        assertEquals(new ComparisonResult(10, List.of("c"), true),
                compare(held("a", GOOD_20, GOOD_10), held("b", GOOD_20, GOOD_10),
                        held("c", BAD_10)));
    }

    @Test
    void aDigestDiffersInItsValueOrItsRevision() {
        for (CompactionDigest bad
                : List.of(new CompactionDigest(6, 20, 25), new CompactionDigest(5, 20, 24))) {
            assertEquals(new ComparisonResult(20, List.of("b"), true),
                    compare(held("a", DIGEST_20, GOOD_10), held("b", bad, GOOD_10),
                            held("c", DIGEST_20)));
        }
    }

    @Test
    void anEarlierReleaseIsComparedByHashesAndNeverWithADigest() {
        assertEquals(ComparisonResult.NONE,
                compare(held("a", DIGEST_20), held("old", new KvHash(1, 20, 0))));
        assertEquals(new ComparisonResult(20, List.of("a"), true), compare(
                held("a", new CompactionDigest(6, 20, 25), new KvHash(4, 20, 10)),
                held("b", DIGEST_20, GOOD_20), held("old", GOOD_20)));
    }

    @Test
    void withoutAMajorityAllAreNamed() {
        assertEquals(new ComparisonResult(10, List.of("a", "b"), false),
                compare(held("a", BAD_10), held("b", GOOD_10), held("etcd")));
    }

    @Test
    void membersWithoutAHashDoNotCountForTheMajority() {
        assertEquals(new ComparisonResult(10, List.of("a"), true), compare(held("a", BAD_10),
                held("b", GOOD_10), held("c", GOOD_10), held("etcd"), held("restarted")));
    }

    @Test
    void onlyHashesOfTheSameRevisionsAreCompared() {
        assertEquals(ComparisonResult.NONE,
                compare(held("a", GOOD_20), held("b", new KvHash(4, 20, 15)), held("c", BAD_10)));
    }

    @Test
    void damageThatIsCompactedAwayNoLongerCounts() {
        assertEquals(new ComparisonResult(20, List.of(), true), compare(held("a", GOOD_20, BAD_10),
                held("b", GOOD_20, GOOD_10), held("c", GOOD_20, GOOD_10)));
    }

    @Test
    void onlyALeaderAsksAndOnlyOnceInAnInterval() {
        var leads = new AtomicBoolean(true);
        var asked = new AtomicInteger();
        var monitor = new DigestMonitor(leads::get, () -> {
            asked.incrementAndGet();
            return CompletableFuture.completedFuture(
                    List.of(held("a", BAD_10), held("b", GOOD_10)));
        });
        Loop loop = monitor.loop(100);
        List.of(0L, 99L, 100L).forEach(loop::doWork);
        assertEquals(List.of("a", "b"), monitor.result().differingMembers());
        leads.set(false);
        loop.doWork(loop.nextDeadlineNs());
        assertEquals(ComparisonResult.NONE, monitor.result());
        assertEquals(2, asked.get());
    }
}
