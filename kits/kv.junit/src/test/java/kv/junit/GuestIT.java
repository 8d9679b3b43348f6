package kv.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs clusters in a JVM with a small heap and one processor.
@Tag("guest")
class GuestIT {

    @TempDir
    Path temp;

    @Test
    @Tag("long")
    void clustersRefuseWritesBeforeTheHeapRunsOut() throws IOException {
        String output = run("fill", "3", "1", "1", "3");
        assertTrue(output.matches("(?s).*m3] took \\d{3} values.*"), output);
    }

    @Test
    @Tag("long")
    void worksWhileTheCallerHoldsTheOnlyCarrierOfVirtualThreads() throws IOException {
        run("pinned");
    }

    @Test
    @Tag("long")
    void interruptsHarmNoStartOrStop() throws IOException {
        run("interrupted");
    }

    @Test
    void refusesWindowsInOneSentence() throws IOException {
        run("windows");
    }

    private String run(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java", "-XX:TieredStopAtLevel=1",
                "-XX:ActiveProcessorCount=1", "-Xmx512m", "-XX:+UseG1GC",
                "-XX:+ExitOnOutOfMemoryError", "-Djava.io.tmpdir=" + temp,
                "-cp", System.getProperty("java.class.path"), GuestProgram.class.getName()));
        command.addAll(List.of(arguments));
        Path file = temp.resolve("output");
        Process process = new ProcessBuilder(command).directory(temp.toFile())
                .redirectErrorStream(true).redirectOutput(file.toFile()).start();
        process.onExit().completeOnTimeout(process, 120, TimeUnit.SECONDS).join();
        int status = process.destroyForcibly().onExit().join().exitValue();
        String output = Files.readString(file);
        assertEquals(0, status, output);
        return output;
    }
}
