package kv.bench.locks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class LockJudgeTest {

    private final LockJudge judge = new LockJudge();

    @Test
    void aGrantAfterTheReleaseHasOneHolder() {
        judge.onGrant();
        judge.onRelease();
        judge.onGrant();
        assertEquals(new LockJudge.Counts(2, 0, 0, 0), judge.counts());
    }

    @Test
    void everyGrantIsDoubleUntilAllHoldersHaveReleased() {
        judge.onGrant();
        judge.onGrant();
        judge.onRelease();
        judge.onGrant();
        judge.onRelease();
        judge.onRelease();
        judge.onGrant();
        assertEquals(new LockJudge.Counts(4, 2, 0, 0), judge.counts());
    }

    @Test
    void anAbandonedKeyNeitherHoldsNorReleases() {
        judge.onAbandon(true);
        judge.onGrant();
        judge.onAbandon(false);
        judge.onAbandon(false);
        judge.onGrant();
        assertEquals(new LockJudge.Counts(2, 1, 3, 1), judge.counts());
    }
}
