package kv.shell.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class LeaseIdsTest {

    @Test
    void readsANegativeIdAsKvshAndEtcdctlPrintIt() {
        assertEquals(-42, LeaseIds.parse("ffffffffffffffd6", ""));
        assertEquals(-42, LeaseIds.parse("-00000000000002a", ""));
    }
}
