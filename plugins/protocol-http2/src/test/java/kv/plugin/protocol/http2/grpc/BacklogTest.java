package kv.plugin.protocol.http2.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class BacklogTest {

    private static final int LIMIT = 1 << 20;

    private final UnsentResponses all = new UnsentResponses(LIMIT);

    private Backlog call() {
        return new Backlog(Runnable::run, all);
    }

    @Test
    void aMessageThatArrivesAfterTheResetIsNotReleasedTwice() {
        int room = call().roomBytes();
        Backlog reset = call();
        reset.add(LIMIT);
        reset.close();
        reset.remove(LIMIT);
        assertEquals(room, call().roomBytes());
    }

    @Test
    void newResponsesAreRefusedBeforeRunningOnes() {
        Backlog running = call();
        assertTrue(running.roomBytes() > 0);
        call().add(LIMIT);
        assertEquals(0, call().roomBytes());
        assertTrue(running.roomBytes() > 0);
        call().add(LIMIT / 2);
        assertEquals(0, running.roomBytes());
    }
}
