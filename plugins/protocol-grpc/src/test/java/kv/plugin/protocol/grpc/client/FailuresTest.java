package kv.plugin.protocol.grpc.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Status;
import org.junit.jupiter.api.Test;

class FailuresTest {

    @Test
    void noFailureLacksAMessage() {
        for (Status.Code code : Status.Code.values()) {
            assertFalse(Failures.of(code.toStatus()).getMessage().isEmpty(), code.name());
        }
        assertEquals("the call failed with the status UNKNOWN: IllegalStateException",
                Failures.of(Status.fromThrowable(new IllegalStateException())).getMessage());
    }

    @Test
    void aLackOfMemoryNamesTheRemedy() {
        assertTrue(Failures.of(Status.fromThrowable(new OutOfMemoryError())).getMessage()
                .contains("-Xmx"));
    }
}
