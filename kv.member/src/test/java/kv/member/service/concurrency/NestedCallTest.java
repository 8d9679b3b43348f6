package kv.member.service.concurrency;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.api.service.ClientCall;
import kv.member.call.InternalCall;
import kv.member.call.KeptLogin;
import org.junit.jupiter.api.Test;

class NestedCallTest {

    private final ClientCall client = ClientCall.until(42);
    private final KeptLogin login = new KeptLogin();

    @Test
    void aStepIsGivenUpWithItsClientsCallAndACleanUpIsNot() {
        NestedCall step = NestedCall.within(client, login);
        NestedCall cleanUp = NestedCall.cleanUp(client, true);

        client.cancel();

        assertTrue(step.cancelled());
        assertEquals(42, step.deadlineNs());
        assertFalse(cleanUp.cancelled());
        assertEquals(Long.MAX_VALUE, cleanUp.deadlineNs());
    }

    @Test
    void onlyACleanUpHasMoreRightsThanItsCaller() {
        assertFalse(NestedCall.within(client, login).internal());
        assertTrue(NestedCall.within(new InternalCall(), login).internal());
        assertTrue(NestedCall.cleanUp(client, true).internal());
    }

    @Test
    void itsOnlyAttachmentIsTheLogin() {
        assertEquals(Optional.of(login), KeptLogin.of(NestedCall.within(client, login)));
        assertEquals(Optional.empty(), NestedCall.within(client, login).attachment(String.class));
    }

    /// Otherwise a watch would stay open, or be closed twice.
    @Test
    void itsServiceLearnsOnceOfItsEndAlsoIfItAsksLate() {
        List<String> told = new ArrayList<>();
        NestedCall early = NestedCall.detached(client, login);
        NestedCall late = NestedCall.detached(client, login);

        early.onCancel(() -> told.add("early"));
        early.end();
        early.end();
        late.end();
        late.onCancel(() -> told.add("late"));

        assertEquals(List.of("early", "late"), told);
    }
}
