package kv.member.service.lease.expiry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DeadlineQueueTest {

    @Test
    void returnsEachPassedDeadlineOnceAndTheEarliestFirst() {
        Random random = new Random(1);
        DeadlineQueue queue = new DeadlineQueue();
        Map<Integer, Long> model = new HashMap<>();
        for (long nowNs = 0; nowNs < 20_000; nowNs++) {
            int slot = random.nextInt(100) << 4 * random.nextInt(4);
            long atNs = random.nextInt(5) == 0 ? DeadlineQueue.NEVER : nowNs + random.nextInt(500);
            queue.set(slot, atNs);
            model.put(slot, atNs);
            if (random.nextInt(20) == 0) {
                takeAll(queue, model, nowNs);
            }
        }
    }

    private static void takeAll(DeadlineQueue queue, Map<Integer, Long> model, long nowNs) {
        for (int slot = queue.take(nowNs); slot != DeadlineQueue.NONE; slot = queue.take(nowNs)) {
            long earliestNs = Collections.min(model.values());
            assertEquals(earliestNs, model.put(slot, DeadlineQueue.NEVER));
            assertTrue(earliestNs <= nowNs);
        }
        assertTrue(nowNs < queue.firstNs() && queue.firstNs() <= Collections.min(model.values()));
    }

    @Test
    void aReleasedDeadlineIsNeverDue() {
        var deadlines = new DeadlineQueue();
        deadlines.set(5_000, 1);
        deadlines.set(9_000, 2);
        deadlines.release(5_000);
        assertEquals(9_000, deadlines.take(2));
        assertEquals(DeadlineQueue.NONE, deadlines.take(2));
    }
}
