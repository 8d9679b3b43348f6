package kv.shell.flags;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class LeaseDaysTest {

    @Test
    void theTimeOfALeaseTakesDays() {
        assertEquals(36 * 3600L, new LeaseTime().convert("1d12h"));
    }
}
