package kv.plugin.proxy.grpc.member;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import kv.api.KvException;
import kv.api.StatusCode;
import org.junit.jupiter.api.Test;

/// The client reports the system's errors in lower case with epoll, and unchanged with NIO.
class RefusalsTest {

    private static boolean notSent(String reason) {
        return Refusals.notSent(
                new KvException(StatusCode.UNAVAILABLE, "connection error: " + reason));
    }

    @Test
    void aWriteWithoutAConnectionMayBeRepeated() {
        assertTrue(notSent("connection refused"));
        assertTrue(notSent("Connection refused: /127.0.0.1:2379"));
        assertTrue(notSent("connection timed out after 30000 ms: /127.0.0.1:2379"));
    }

    @Test
    void aWriteOnABrokenConnectionMayHaveBeenApplied() {
        assertFalse(notSent("connection timed out"));
        assertFalse(notSent("No route to host"));
        assertFalse(notSent("connection reset by peer"));
    }
}
