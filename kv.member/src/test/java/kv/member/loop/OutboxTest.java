package kv.member.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class OutboxTest {

    @Test
    void aFailedResponseDoesNotBlockOthers() {
        List<Integer> answered = new ArrayList<>();
        Outbox outbox = new Outbox();
        Executor loop = Runnable::run;
        outbox.add(loop, () -> answered.add(1));
        outbox.add(loop, () -> {
            throw new IllegalStateException("call is closed");
        });
        outbox.add(loop, () -> answered.add(3));
        assertThrows(IllegalStateException.class, outbox::flush);
        assertEquals(List.of(1, 3), answered);
    }
}
