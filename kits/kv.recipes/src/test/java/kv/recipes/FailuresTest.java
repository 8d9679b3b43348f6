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
    void aMemberThatWithholdsItsDataHasAppliedNothing() {
        EtcdException refusal = Failures.of(Status.UNAVAILABLE.withDescription(
                "kvd: this member serves no data, because a majority of the members has other data")
                .asRuntimeException());
        assertTrue(Failures.isTurnedAway(refusal));
        assertFalse(Failures.hasUnknownOutcome(refusal));
    }

    @Test
    void aClosedClientAndAConflictOfLibrariesAreNoOutage() {
        assertFalse(Failures.isPassing(Failures.of(new RejectedExecutionException())));
        EtcdException conflict = Failures.of(new CompletionException(new NoSuchMethodError("m")));
        assertFalse(Failures.isPassing(conflict));
        assertTrue(conflict.getMessage().contains("NoSuchMethodError: m"), conflict::getMessage);
    }
}
