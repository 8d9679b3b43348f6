package kv.member.upkeep;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import kv.member.loop.Loop;
import kv.member.upkeep.HashWatch.Held;
import kv.member.upkeep.HashWatch.Result;
import kv.store.engine.Digest;
import kv.store.engine.KvHash;
import org.junit.jupiter.api.Test;

class HashWatchTest {

    private static final KvHash GOOD_10 = new KvHash(1, 10, -1);
    private static final KvHash BAD_10 = new KvHash(2, 10, -1);
    private static final KvHash GOOD_20 = new KvHash(3, 20, 10);
    private static final Digest DIGEST_20 = new Digest(5, 20, 25);

    private static Held held(String member, KvHash... hashes) {
        return new Held(member, List.of(hashes), List.of(), true, false, false);
    }

    private static Held held(String member, Digest digest, KvHash... hashes) {
        return new Held(member, List.of(hashes), List.of(digest), true, false, false);
    }

    private static Result compare(Held... members) {
        return HashWatch.compare(List.of(members));
    }

    @Test
    void theMemberOutsideTheMajorityIsNamedEvenIfItLags() {
        assertEquals(new Result(10, List.of("a"), true),
                compare(held("a", BAD_10), held("b", GOOD_10), held("c", GOOD_10)));
        assertEquals(new Result(10, List.of("c"), true), compare(held("a", GOOD_20, GOOD_10),
                held("b", GOOD_20, GOOD_10), held("c", BAD_10)));
    }

    @Test
    void aDigestDiffersInItsValueOrItsRevision() {
        for (Digest bad : List.of(new Digest(6, 20, 25), new Digest(5, 20, 24))) {
            assertEquals(new Result(20, List.of("b"), true), compare(held("a", DIGEST_20, GOOD_10),
                    held("b", bad, GOOD_10), held("c", DIGEST_20)));
        }
    }

    @Test
    void anEarlierReleaseIsComparedByHashesAndNeverWithADigest() {
        assertEquals(Result.NONE, compare(held("a", DIGEST_20), held("old", new KvHash(1, 20, 0))));
        assertEquals(new Result(20, List.of("a"), true), compare(
                held("a", new Digest(6, 20, 25), new KvHash(4, 20, 10)),
                held("b", DIGEST_20, GOOD_20), held("old", GOOD_20)));
    }

    @Test
    void withoutAMajorityAllAreNamed() {
        assertEquals(new Result(10, List.of("a", "b"), false),
                compare(held("a", BAD_10), held("b", GOOD_10), held("etcd")));
    }

    @Test
    void membersWithoutAHashDoNotCountForTheMajority() {
        assertEquals(new Result(10, List.of("a"), true), compare(held("a", BAD_10),
                held("b", GOOD_10), held("c", GOOD_10), held("etcd"), held("restarted")));
    }

    @Test
    void onlyHashesOfTheSameRevisionsAreCompared() {
        assertEquals(Result.NONE,
                compare(held("a", GOOD_20), held("b", new KvHash(4, 20, 15)), held("c", BAD_10)));
    }

    @Test
    void damageThatIsCompactedAwayNoLongerCounts() {
        assertEquals(new Result(20, List.of(), true), compare(held("a", GOOD_20, BAD_10),
                held("b", GOOD_20, GOOD_10), held("c", GOOD_20, GOOD_10)));
    }

    @Test
    void onlyALeaderAsksAndOnlyOnceInAnInterval() {
        var leads = new AtomicBoolean(true);
        var asked = new AtomicInteger();
        var watch = new HashWatch(leads::get, () -> {
            asked.incrementAndGet();
            return CompletableFuture.completedFuture(
                    List.of(held("a", BAD_10), held("b", GOOD_10)));
        });
        Loop loop = watch.loop(100);
        List.of(0L, 99L, 100L).forEach(loop::doWork);
        assertEquals(List.of("a", "b"), watch.result().different());
        leads.set(false);
        loop.doWork(loop.nextDeadlineNs());
        assertEquals(Result.NONE, watch.result());
        assertEquals(2, asked.get());
    }
}
