package kv.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs Jazzer on each target, in a process of its own, until its first finding or for
/// `-Dkvd.fuzz.seconds`. Each run leaves its log, corpus and finding in a new folder.
@Tag("long")
@Tag("fuzz")
class FuzzTest {

    private static final int SECONDS = Integer.getInteger("kvd.fuzz.seconds", 55);
    private static final int SECONDS_PER_INPUT = 30;
    private static final int SECONDS_TO_START_AND_END = 300;
    /// Jazzer would cut a longer seed.
    static final int MAX_INPUT_BYTES = 32 << 10;
    private static final Path RUNS = Path.of("target", "fuzz").toAbsolutePath();
    private static final String FINDING = "finding";

    /// The code whose branches guide the fuzzer: kvd's, and the libraries that parse for it.
    private static final String INSTRUMENTED = String.join(File.pathSeparator, "kv.**",
            "io.netty.handler.codec.**", "com.google.gson.**", "com.nimbusds.**",
            "com.google.protobuf.CodedInputStream**", "sun.security.x509.**",
            "sun.security.util.Der**");

    @ParameterizedTest
    @MethodSource("kv.fuzz.Targets#selected")
    void findsNoFault(Targets target) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory(Files.createDirectories(RUNS), target + "-");
        Files.createDirectory(folder.resolve(JazzerEntry.CORPUS));
        Path log = folder.resolve("log");

        Process jazzer = new ProcessBuilder(command(target)).directory(folder.toFile())
                .redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            assertTrue(jazzer.waitFor(SECONDS + SECONDS_TO_START_AND_END, TimeUnit.SECONDS),
                    "Jazzer does not end; see " + log);
        } finally {
            jazzer.destroyForcibly();
        }

        List<String> lines = Files.readAllLines(log, ISO_8859_1);
        assertEquals(0, jazzer.exitValue(), () -> describe(target, folder, lines));
        System.out.println(target + ": " + lines.stream().filter(line -> line.contains("DONE"))
                .findFirst().orElseThrow());
    }

    private static List<String> command(Targets target) {
        return List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m", "-XX:+UseSerialGC", "-XX:-OmitStackTraceInFastThrow",
                "-XX:+EnableDynamicAgentLoading", "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp", System.getProperty("java.class.path"),
                "com.code_intelligence.jazzer.Jazzer",
                "--target_class=" + JazzerEntry.class.getName(), "--target_args=" + target,
                "--instrumentation_includes=" + INSTRUMENTED,
                "--instrumentation_excludes=kv.api.pb.**",
                "--custom_hook_includes=" + INSTRUMENTED,
                "--custom_hook_excludes=kv.api.pb.**",
                "-max_total_time=" + SECONDS, "-timeout=" + SECONDS_PER_INPUT,
                "--mutator_framework=false", // it would cut each input after 1,000 bytes
                "-max_len=" + MAX_INPUT_BYTES,
                "-exact_artifact_path=" + FINDING, JazzerEntry.CORPUS.toString());
    }

    /// The command comes first, because the summary of a CI run shortens the message.
    private static String describe(Targets target, Path folder, List<String> log) {
        String report = log.stream().filter(line -> !line.startsWith("INFO: "))
                .filter(line -> !line.startsWith("#")).collect(Collectors.joining("\n"));
        Path input = folder.resolve(FINDING);
        return !Files.exists(input) ? "Jazzer has failed:\n" + report : """
                repeat with: mvn test -pl tests/kv.fuzz -am -Dtest=SeedsTest \
                -Dsurefire.failIfNoSpecifiedTests=false -Dkvd.fuzz=%s -Dkvd.fuzz.input=%s
                %s""".formatted(target, input, report);
    }
}
