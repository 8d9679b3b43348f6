package kv.bench.contest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ContestTest {

    @TempDir
    private Path directory;

    private StringWriter printed;

    @Test
    void turnsArePairedAndJudgedInTheDirectionOfTheirRow() throws Exception {
        assertEquals(0, run(trialReporting(Measure.IDLE_CPU, 10, 5, 14, 20),
                trialReporting(Measure.PODS_HIGHEST_RATE, 10, 20, 20, 10)));
        assertEquals("15 ms 9.50 ms 0.63 0.50-0.70 1 met", row(Measure.IDLE_CPU));
        assertEquals("10 20 2.00 2.00-2.00 3 missed", row(Measure.PODS_HIGHEST_RATE));
    }

    @Test
    void aPreviousBuildTakesTurnsBetweenThePeerAndKvd() throws Exception {
        printed = new StringWriter();
        CommandLine.populateCommand(new Contest(), "--directory=" + directory, "--previous=old")
                .run(new PrintWriter(printed), new PrintWriter(printed),
                        trialReporting(Measure.IDLE_CPU, 10, 8, 4, 6, 8, 10));
        assertEquals(
                List.of("10 ms 5.00 ms 0.50 0.40-0.60 1 met", "8.00 ms 5.00 ms 0.63 0.50-0.75"),
                rows(Measure.IDLE_CPU));
    }

    @Test
    void aFailedTrialLosesNoOtherRow() throws Exception {
        assertEquals(1, run(turn -> {
            throw new IOException("no server");
        }, trialReporting(Measure.IDLE_CPU, 1, 2, 2, 1)));
        assertTrue(row(Measure.IDLE_CPU).endsWith("missed"));
    }

    @Test
    void aLaterRunReplacesOnlyItsOwnRows() throws Exception {
        run(trialReporting(Measure.IDLE_CPU, 1, 9, 9, 1),
                trialReporting(Measure.EMPTY_RSS, 10, 30, 30, 10));
        run(trialReporting(Measure.IDLE_CPU, 10, 5, 5, 10));
        assertEquals("10 ms 5.00 ms 0.50 0.50-0.50 1 met", row(Measure.IDLE_CPU));
        assertEquals("10 MB 30 MB 3.00 3.00-3.00 4 met", row(Measure.EMPTY_RSS));
        String chart = Files.readString(directory.resolve("chart.svg"));
        assertTrue(chart.contains(">0.50<") && chart.contains(">3.00<"), chart);
    }

    @Test
    void theChartColorsEachBarByTheBetterServer() throws Exception {
        run(trialReporting(Measure.PODS_HIGHEST_RATE, 10, 20, 20, 10),
                trialReporting(Measure.IDLE_CPU, 10, 20, 20, 10),
                trialReporting(Measure.EMPTY_RSS, 10, 5, 5, 10));
        List<String> bars = Files.readAllLines(directory.resolve("chart.svg")).stream()
                .filter(line -> line.endsWith("height=\"14\"/>"))
                .map(line -> line.split("\"")[1]).toList();
        assertEquals(List.of("kvd", "etcd", "kvd"), bars);
    }

    @Test
    void anotherFileIsNotOverwritten() throws IOException {
        Path file = Files.writeString(directory.resolve("results"), "some other text\n");
        assertThrows(IOException.class, () -> run(trialReporting(Measure.IDLE_CPU, 1, 1, 1, 1)));
        assertEquals("some other text\n", Files.readString(file));
    }

    private static Contest.Trial trialReporting(Measure measure, Integer... values) {
        Iterator<Integer> next = List.of(values).iterator();
        return turn -> turn.read(measure, next.next());
    }

    private int run(Contest.Trial... trials) throws IOException, InterruptedException {
        printed = new StringWriter();
        return CommandLine.populateCommand(new Contest(), "--directory=" + directory,
                        "--results=" + directory.resolve("results"),
                        "--chart=" + directory.resolve("chart.svg"))
                .run(new PrintWriter(printed), new PrintWriter(printed), List.of(trials));
    }

    /// The cells of a row of the table, after its title.
    private String row(Measure measure) {
        return rows(measure).getFirst();
    }

    private List<String> rows(Measure measure) {
        return printed.toString().lines().filter(line -> line.startsWith(measure.title()))
                .map(line -> line.substring(measure.title().length()).strip().replaceAll(" +", " "))
                .toList();
    }
}
