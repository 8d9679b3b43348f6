package kv.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// When an export without keys may replace a file.
@Timeout(60)
class EmptyExportTest {

    private final TestShell shell = new TestShell();

    @TempDir
    private Path directory;

    @Test
    void anEmptyExportReplacesNoFile() throws IOException {
        Path file = directory.resolve("export");
        assertEquals(0, shell.run("export /f/ " + file));
        String whole = Files.readString(file);
        assertEquals(1, shell.run("export /typo/ " + file));
        assertEquals(whole, Files.readString(file));
        assertEquals(0, shell.run("diff --file " + file + " /f"));
    }

    @Test
    void anEmptyPrefixCanBeExportedAgain() throws IOException {
        Path file = directory.resolve("export");
        Files.writeString(file, """
                {"kvsh_export":1,"prefix":"/queue/","revision":2,"cluster":"7"}
                {"key":"/queue/1","value":"x"}""");
        assertEquals(0, shell.run("export /queue/ " + file));
        assertFalse(Files.readString(file).contains("/queue/1"));
        assertEquals(0, shell.run("export /queue/ " + file));
        Files.writeString(file, "notes");
        assertEquals(1, shell.run("export /queue/ " + file));
    }
}
