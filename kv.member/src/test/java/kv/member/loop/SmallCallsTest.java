package kv.member.loop;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class SmallCallsTest implements Clock {

    private static final long MS = 1_000_000;

    private final SmallCalls calls = new SmallCalls(this);
    private long nowNs;

    @Override
    public long nowNs() {
        return nowNs;
    }

    @Override
    public long unixMs() {
        return 0;
    }

    private void call(String client, int times) {
        for (int i = 0; i < times; i++) {
            nowNs += 10 * MS;
            calls.note(client, nowNs);
        }
    }

    @Test
    void aConnectionDoesNotYieldToItself() {
        assertFalse(calls.besides("a:1"));
        call("a:1", 3);
        assertFalse(calls.besides("a:1"));
        assertTrue(calls.besides("a:2"));
    }

    @Test
    void ownCallsHideAnothersOnlyOnceItIsOld() {
        call("b:1", 1);
        call("a:1", 9);
        assertTrue(calls.besides("a:1"));
        call("a:1", 1);
        assertFalse(calls.besides("a:1"));
    }
}
