package kv.daemon.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OldGenerationTest {

    private static final long MEGABYTE = 1L << 20;

    @Test
    void allowsGrowthByHalfOfTheLiveSize() {
        assertEquals(64 * MEGABYTE, OldGeneration.threshold(0, -1));
        assertEquals(164 * MEGABYTE, OldGeneration.threshold(100 * MEGABYTE, -1));
        assertEquals(300 * MEGABYTE, OldGeneration.threshold(200 * MEGABYTE, 1000 * MEGABYTE));
        assertEquals(250 * MEGABYTE, OldGeneration.threshold(200 * MEGABYTE, 250 * MEGABYTE));
    }

    /// Objects of 600 MB in total die in the old generation of a heap that may grow to 1 GB.
    @Test
    void limitsTheHeapWhenManyOldObjectsDie() throws Exception {
        Process program = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC", "-Xmx1g", "-Xmn16m", "-Xms64m", "-cp", classPath(),
                Program.class.getName()).redirectErrorStream(true).start();
        String said = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, program.waitFor(), said);
        long largestHeap = Long.parseLong(said.strip());
        assertTrue(largestHeap < 300 * MEGABYTE, said);
    }

    private static String classPath() {
        return Stream.of(OldGeneration.class, Program.class)
                .map(type -> type.getProtectionDomain().getCodeSource().getLocation().getPath())
                .distinct().collect(Collectors.joining(File.pathSeparator));
    }

    /// Keeps 30 MB of objects, and replaces the oldest with each new one.
    static final class Program {

        private Program() {
        }

        public static void main(String... arguments) {
            OldGeneration.watch();
            ArrayDeque<byte[]> held = new ArrayDeque<>();
            long largest = 0;
            for (int made = 0; made < 600 * 1024; made++) {
                held.add(new byte[1024]);
                if (held.size() > 30 * 1024) {
                    held.poll();
                }
                largest = Math.max(largest, Runtime.getRuntime().totalMemory());
            }
            System.out.println(largest);
        }
    }
}
