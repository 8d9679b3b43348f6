package kv.member.consensus.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class WindowSizeTest {

    private static final long MS = 1_000_000;
    private static final long MIB = 1 << 20;

    private long timeoutNs = 7_000 * MS;
    private final WindowSize size = new WindowSize(256 * MIB);

    /// Sends full windows through a cluster that takes at least `idleMs`.
    private long sizeAfterRounds(int count, long idleMs, long mibPerSecond) {
        for (int i = 0; i < count; i++) {
            size.onFinished(size.bytes(),
                    Math.max(idleMs * MS, size.bytes() * 1_000 * MS / (mibPerSecond * MIB)),
                    timeoutNs);
        }
        return size.bytes();
    }

    @Test
    void staysSmallWithAShortDelay() {
        size.setDelay(6 * MS);
        assertEquals(MIB, sizeAfterRounds(10, 0, 1_000));
    }

    @Test
    void atMostDoublesAndStopsAtItsLimit() {
        size.setDelay(340 * MS);
        assertEquals(4 * MIB, sizeAfterRounds(2, 100, 1_000));
        assertEquals(32 * MIB, sizeAfterRounds(10, 100, 1_000));
    }

    @Test
    void holdsWhatTheClusterFinishesInThreeDelays() {
        size.setDelay(340 * MS);
        assertEquals(16 * MIB, sizeAfterRounds(20, 680, 16), 1_000);
        assertEquals(4 * MIB, sizeAfterRounds(1, 680, 4), 1_000);
        size.setDelay(MS);
        assertEquals(MIB, sizeAfterRounds(1, 2, 4));
    }

    @Test
    void aSingleProposalShrinksItOnlyIfItIsSlow() {
        size.setDelay(340 * MS);
        sizeAfterRounds(2, 100, 1_000);
        size.onFinished(5_000, 1_000 * MS, timeoutNs);
        assertEquals(4 * MIB, size.bytes());
        size.onFinished(5_000, 1_001 * MS, timeoutNs);
        assertEquals(MIB, size.bytes());
    }

    @Test
    void aSlowProposalNeverEnlargesIt() {
        size.setDelay(340 * MS);
        size.onFinished(16 * MIB, 2_000 * MS, timeoutNs);
        assertEquals(MIB, size.bytes());
    }

    @Test
    void onAThinLinkItShrinksToAFifthOfTheTimeoutAndRecovers() {
        timeoutNs = 2_500 * MS;
        assertEquals(MIB / 2, sizeAfterRounds(3, 0, 1));
        assertEquals(WindowSize.MIN_BYTES, sizeAfterRounds(1, 1_400, 1));
        assertEquals(MIB, sizeAfterRounds(2, 0, 1_000));
    }

    @Test
    void aShortTimeoutDoesNotShrinkItBehindALongDelay() {
        timeoutNs = 1_000 * MS;
        size.setDelay(340 * MS);
        assertEquals(32 * MIB, sizeAfterRounds(20, 680, 1_000));
    }

    @Test
    void littleMemoryLeavesTheSmallestSize() {
        var small = new WindowSize(1_000);
        small.onFinished(MIB, 1, timeoutNs);
        assertEquals(MIB, small.bytes());
    }
}
