package kv.daemon.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kv.server.flags.Flags;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SampleConfigTest {

    @TempDir
    private Path directory;

    @Test
    void allKeysAreKnownAndChangeNothing() throws IOException {
        Path file = Files.writeString(directory.resolve("kvd.yml"), SampleConfig.text());
        Flags.Request.Run read = run("--config-file=" + file);
        assertEquals(run().config(), read.config());
        // The only additional notice says that the file is used.
        assertEquals(run().notices().size() + 1, read.notices().size(), read.notices().toString());
    }

    @Test
    void aKeyWorksWhereItIs() throws IOException {
        Path file = Files.writeString(directory.resolve("kvd.yml"), SampleConfig.text()
                .replace("\nname:\n", "\nname: m1\n")
                .replace("\n  cert-file:\n", "\n  cert-file: m1.pem\n")
                .replace("\n  key-file:\n", "\n  key-file: m1.key\n"));
        assertEquals(run("--name=m1", "--cert-file=m1.pem", "--key-file=m1.key",
                "--peer-cert-file=m1.pem", "--peer-key-file=m1.key").config(),
                run("--config-file=" + file).config());
    }

    private static Flags.Request.Run run(String... arguments) {
        return assertInstanceOf(
                Flags.Request.Run.class, Flags.read(List.of(arguments), Map.of()));
    }
}
