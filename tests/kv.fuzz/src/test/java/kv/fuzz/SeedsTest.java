package kv.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kv.fuzz.rig.Bytes;
import kv.fuzz.rig.HiddenFaults;
import kv.fuzz.rig.Target;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the targets without Jazzer: with their seeds, and with the file in `-Dkvd.fuzz.input`.
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SeedsTest {

    private static final String INPUT = System.getProperty("kvd.fuzz.input", "");

    @ParameterizedTest
    @ValueSource(strings = {"GET /a/;%ur?", "GET /a;%", "GET /a;%4/b.js"})
    void theConsoleRefusesAnInvalidEscape(String request, @TempDir Path folder) throws Exception {
        try (var faults = new HiddenFaults(); Target console = Targets.CONSOLE.open(folder)) {
            assertFalse(faults.run(console, Bytes.of(request)));
        }
    }

    /// From a seed that is refused, the fuzzer would hardly get past the first check.
    @ParameterizedTest
    @MethodSource("kv.fuzz.Targets#selected")
    void acceptsItsSeeds(Targets name, @TempDir Path folder) throws Exception {
        try (var faults = new HiddenFaults(); Target target = name.open(folder)) {
            List<byte[]> seeds = target.seeds();
            List<String> refused = new ArrayList<>();
            for (byte[] seed : seeds) {
                assertTrue(seed.length <= FuzzTest.MAX_INPUT_BYTES);
                if (!faults.run(target, seed)) {
                    refused.add(Bytes.text(seed));
                }
            }
            assertFalse(seeds.isEmpty());
            assertEquals(List.of(), refused);
            if (!INPUT.isEmpty()) {
                faults.run(target, Files.readAllBytes(Path.of(INPUT)));
            }
        }
    }
}
