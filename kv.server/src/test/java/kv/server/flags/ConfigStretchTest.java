package kv.server.flags;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kv.member.config.RefusedStart;
import kv.testing.Stretch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Configuration files and flags of up to a megabyte.
class ConfigStretchTest {

    private static final int LIMIT = 1 << 20;

    @TempDir
    private Path directory;

    private void readFile(String text) throws IOException {
        FileReader.read(Files.writeString(directory.resolve("kvd.yml"), text).toString(),
                new ArrayList<>());
    }

    @Test
    void files() {
        Stretch.upTo(LIMIT, this::readFile).check("name: <<a>>");
        Stretch.upTo(LIMIT / 32, this::readFile).check("<<name: a\n>>", "? <<a>>\n: b",
                "cipher-suites: [<<a, >>b]", "listen-client-urls: <<http://a:{n},>>http://b:1");
        Stretch.upTo(LIMIT / 4, this::readFile).orRefusedWith(RefusedStart.class).check(
                "snapshot-count: <<1>>", "snapshot-count: 1<<0>>.0", "a: <<[>><<]>>");
    }

    @Test
    void aliasesOfAliases() {
        var text = new StringBuilder("a0: &a0 {name: a}\n");
        for (int i = 1; i <= 20; i++) {
            text.append("a%d: &a%d {<<: [*a%d, *a%d]}\n".formatted(i, i, i - 1, i - 1));
        }
        assertTrue(assertThrows(RefusedStart.class, () -> readFile(text.toString())).reason()
                .contains("aliases repeat too many values"));
    }

    @Test
    void flags() {
        Stretch.upTo(LIMIT / 4, flag -> Flags.read(List.of(flag), Map.of()))
                .orRefusedWith(RefusedStart.class).check("--snapshot-count=<<1>>",
                        "--auto-compaction-retention=<<1>>", "--grpc-keepalive-timeout=<<1s>>");
    }
}
