package kv.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What the interactive shell asks or checks before a command can do harm.
@Timeout(60)
class ConfirmationsTest {

    private final TestShell shell = new TestShell();

    @TempDir
    private Path directory;

    @Test
    void aCommandDoesNotRunIfItsFileCannotBeOpened() {
        for (String redirection : List.of("> %s", ">>%s; cat", "2>/dev/null >%s")) {
            assertNotEquals(0,
                    shell.run("put a 1 " + redirection.formatted(directory.resolve("no/f"))));
        }
        assertEquals(List.of(), shell.sentRequests);
        shell.assertPrinted("no/f");
        shell.assertPrinted("the command was not run");
    }

    @Test
    void asksBeforeTheSystemRunsACommandThatKvshHasToo() {
        String line = "put a 1 > %s/f; mv %<s/f %<s/g".formatted(directory);
        assertEquals(5, shell.run(line));
        assertEquals(List.of(), shell.sentRequests);
        shell.answer = "yes";
        assertEquals(0, shell.run(line));
        assertTrue(Files.exists(directory.resolve("g")));
        assertEquals(2, shell.questions.size());
    }

    @Test
    void asksBeforeHistoryOrLeasedKeysAreRemoved() {
        assertEquals(5, shell.run("compact 7; lease revoke 1f"));
        assertEquals(List.of(LeaseTimeToLiveRequest.class),
                shell.sentRequests.stream().map(Object::getClass).toList());
        assertEquals("Revoke the lease and delete 1 key: \"b\\xff\"? (yes/no) ",
                shell.questions.get(1));
        assertEquals(0, shell.run("compact 7 --yes"));
        assertEquals(2, shell.questions.size());
    }
}
