package kv.mutation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Searches all states of `model/proposals.pml` with Spin, which needs a C compiler.
@Tag("long")
@Tag("model")
class ModelTest {

    private static final Path MODEL =
            MutationArea.ROOT.resolve("tests/kv.mutation/model/proposals.pml");
    private static final Pattern GUARD =
            Pattern.compile("^#define (\\w+) [1-9]\\d*$", Pattern.MULTILINE);

    @TempDir
    private Path folder;

    static List<String> guards() throws IOException {
        return GUARD.matcher(Files.readString(MODEL)).results().map(one -> one.group(1)).toList();
    }

    @ParameterizedTest(name = "{0} calls in {1} terms")
    @CsvSource({"2, 3", "3, 1"})
    void withAllGuardsNoStateBreaksARule(int calls, int terms) throws Exception {
        String result = search(calls, terms, "0");

        assertTrue(result.contains("errors: 0"), result);
        assertFalse(result.contains("not completed") || result.contains("too small"), result);
        System.out.printf("%d calls in %d terms: %s%n", calls, terms, result.lines()
                .filter(line -> line.contains("states, stored")).findFirst().orElseThrow().strip());
    }

    @ParameterizedTest
    @MethodSource("guards")
    void withoutAGuardThereIsACounterexample(String guard) throws Exception {
        String result = search(2, 3, guard);

        assertTrue(result.contains("assertion violated"), result);
    }

    private String search(int calls, int terms, String withoutGuard) throws Exception {
        run("spin", "-a", "-DCALLS=" + calls, "-DTERMS=" + terms, "-DWITHOUT=" + withoutGuard,
                MODEL.toString());
        run("gcc", "-O1", "-DSAFETY", "-DNOREDUCE", "-o", "pan", "pan.c");
        return run(folder.resolve("pan").toString(), "-w26");
    }

    private String run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).directory(folder.toFile())
                .redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }
}
