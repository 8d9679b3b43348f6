package kv.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiscreetHistoryTest {

    @ParameterizedTest
    @CsvSource({
        "get a --user ann:pw, true",
        "get a --user=ann --password=pw, true",
        "user add ann:pw, true",
        "user -w json add ann:pw, true",
        "'put a b\nuser add ann --new-user-password pw', true",
        "diff a --dest b --dest-user ann:pw, true",
        "get a --auth-jwt-token t, true",
        "DB_PASSWORD=x, true",
        "'user passwd ann\nnew\nnew', true",
        "put user ann, false",
        "user list, false"
    })
    void leavesOutWhatMayHaveAPassword(String line, boolean secret) {
        assertEquals(secret, FilteredHistory.mayHavePassword(line));
    }
}
