package kv.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.etcd.jetcd.options.PutOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

class UpdateIT extends Testbed {

    private String append() throws Exception {
        return Update.text(client, "key", LONG, old -> old.orElse("") + "x");
    }

    @Test
    void competingUpdatesApplyOnceEachAndKeepTheLease() throws Exception {
        try (Session session = Session.open(other, LONG)) {
            kv.put(bytes("key"), bytes(""),
                    PutOption.builder().withLeaseId(session.leaseId()).build()).join();
            List<Future<String>> updates = new ArrayList<>();
            for (int i = 0; i < 8; i++) {
                updates.add(inBackground(this::append));
            }
            for (Future<String> update : updates) {
                update.get();
            }
            assertEquals(List.of("x".repeat(8)), values("key"));
        }
        awaitKeys("key", 0);
    }

    @Test
    void aLostAnswerIsAnUnknownOutcomeAndNoSecondWrite() {
        for (String expected : List.of("x", "xx")) {
            faults.loseNextAnswer("Txn");
            assertThrows(UnknownOutcomeException.class, this::append);
            assertEquals(List.of(expected), values("key"));
        }
    }

    @Test
    void aDelayedWriteIsSentAgainOrOvertakenAndThenFails() throws Exception {
        put("key", "a");
        RequestFaults.Fault late = faults.delayNext("Txn");
        assertEquals("ax", append());
        late.deliver();

        late = faults.delayNext("Txn");
        assertEquals("bx", Update.text(client, "key", LONG, old -> {
            if (old.orElseThrow().equals("ax")) {
                put("key", "b");
            }
            return old.orElseThrow() + "x";
        }));
        late.deliver();
        assertEquals(List.of("bx"), values("key"));
    }
}
