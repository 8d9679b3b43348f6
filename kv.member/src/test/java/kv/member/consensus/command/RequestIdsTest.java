package kv.member.consensus.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/// Two requests with one id would get each other's results.
class RequestIdsTest {

    @Test
    void anIdHasTheEndOfTheMemberIdThenTheStartTimeThenACounter() {
        var ids = new RequestIds(0x1111_ABCDL, 0xFF12_3456_789AL);

        assertEquals(0xABCD_1234_5678_9A00L, RequestIds.first(0x1111_ABCDL, 0xFF12_3456_789AL));
        assertEquals(0xABCD_1234_5678_9A01L, ids.next());
        assertEquals(0xABCD_1234_5678_9A02L, ids.next());
    }
}
