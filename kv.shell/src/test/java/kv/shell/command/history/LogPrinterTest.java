package kv.shell.command.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/// The layout of the lines of `log`.
class LogPrinterTest {

    @Test
    void aSpaceFollowsARevisionOfAnyLength() {
        assertEquals("71        ", LogPrinter.column(71));
        assertEquals("1769852467150 ", LogPrinter.column(1_769_852_467_150L));
    }
}
