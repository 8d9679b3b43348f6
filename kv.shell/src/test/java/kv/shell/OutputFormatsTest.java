package kv.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The formats of `-w` that other programs read.
@Timeout(60)
class OutputFormatsTest {

    private final TestShell shell = new TestShell();

    @Test
    void formatsSayOnlyWhatIsKnownAndCanBeParsed() {
        shell.run("get /f/ --prefix --keys-only -w jsonl; ls /f -w csv");
        assertFalse(shell.printed().contains("value"), shell.printed());
        assertEquals(1, shell.printed().lines().filter(line -> line.startsWith("name,")).count());
        shell.run("get /f/ --prefix -w yaml");
        shell.assertPrinted("- key: \"/f/a\\u007f\\u0085\"");
    }
}
