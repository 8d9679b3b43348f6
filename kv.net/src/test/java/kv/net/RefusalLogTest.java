package kv.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RefusalLogTest {

    private final List<String> lines = new ArrayList<>();
    private final ArrayDeque<Runnable> timers = new ArrayDeque<>();
    private final RefusalLog log = new RefusalLog(lines::add, timers::add);

    private List<String> afterAMinute() {
        assertEquals(1, timers.size());
        lines.clear();
        timers.remove().run();
        return lines;
    }

    @Test
    void sumsEachKindUntilItPauses() {
        assertEquals(1, IntStream.range(0, 7_000).filter(unused -> log.isNew("a")).count());
        assertTrue(log.isNew("b"));
        assertEquals(List.of("a (6999 more in the last minute)"), afterAMinute());
        assertFalse(log.isNew("a"));
        assertEquals(List.of("a (1 more in the last minute)"), afterAMinute());
        assertEquals(List.of(), afterAMinute());
        assertEquals(0, timers.size());
        assertTrue(log.isNew("a"));
        assertEquals(1, timers.size());
    }

    @Test
    void keepsALimitedNumberOfKinds() {
        assertEquals(RefusalLog.MAX_KINDS, IntStream.range(0, RefusalLog.MAX_KINDS + 5)
                .filter(kind -> log.isNew("kind " + kind)).count());
        assertEquals(List.of("refusals of other addresses or for other reasons were not logged"
                + " (5 in the last minute)"), afterAMinute());
        assertTrue(log.isNew("next"));
        assertEquals(List.of(), afterAMinute());
    }
}
