package kv.recipes;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.etcd.jetcd.common.exception.EtcdException;
import io.grpc.Status;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class FailuresTest {

    @Test
    void aLoginThatReachesNoMemberIsTriedAgain() {
        assertTrue(Failures.isPassing(Failures.of(Status.UNAUTHENTICATED
                .withCause(Status.UNAVAILABLE.asException()).asRuntimeException())));
    }

    @Test
    void aClosedClientAndAConflictOfLibrariesAreNoOutage() {
        assertFalse(Failures.isPassing(Failures.of(new RejectedExecutionException())));
        EtcdException conflict = Failures.of(new CompletionException(new NoSuchMethodError("m")));
        assertFalse(Failures.isPassing(conflict));
        assertTrue(conflict.getMessage().contains("NoSuchMethodError: m"), conflict::getMessage);
    }
}
