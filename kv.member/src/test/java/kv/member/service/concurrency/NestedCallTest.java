package kv.member.service.concurrency;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import kv.api.service.ClientCall;
import kv.member.call.InternalCall;
import org.junit.jupiter.api.Test;

class NestedCallTest {

    private final ClientCall client = ClientCall.until(42);

    @Test
    void aStepIsGivenUpWithItsClientsCallAndACleanUpIsNot() {
        NestedCall step = NestedCall.within(client);
        NestedCall cleanUp = NestedCall.cleanUp(client);

        client.cancel();

        assertTrue(step.cancelled());
        assertEquals(42, step.deadlineNs());
        assertFalse(cleanUp.cancelled());
        assertEquals(Long.MAX_VALUE, cleanUp.deadlineNs());
    }

    @Test
    void itHasTheRightsOfRootOnlyIfItsCallerHas() {
        assertFalse(NestedCall.cleanUp(client).internal());
        assertTrue(NestedCall.cleanUp(new InternalCall()).internal());
    }

    /// Otherwise a watch would stay open, or be closed twice.
    @Test
    void itsServiceLearnsOnceOfItsEndAlsoIfItAsksLate() {
        List<String> told = new ArrayList<>();
        NestedCall early = NestedCall.detached(client);
        NestedCall late = NestedCall.detached(client);

        early.onCancel(() -> told.add("early"));
        early.end();
        early.end();
        late.end();
        late.onCancel(() -> told.add("late"));

        assertEquals(List.of("early", "late"), told);
    }
}
