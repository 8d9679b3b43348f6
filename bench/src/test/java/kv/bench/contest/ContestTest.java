package kv.bench.contest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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

    @Test
    void theCallFurthestAboveItsTargetComesFirst() throws Exception {
        run(callCosting("grpc/get", CallTarget.SERVER, 100, 20, 20, 100),
                callCosting("gateway/get", CallTarget.GATEWAY, 100, 110, 110, 100),
                callCosting("json/get", CallTarget.SERVER, 100, 70, 90, 100));
        assertEquals(List.of(
                "medians of a call peer kvd ratio from-to all CPU target",
                "json/get 100 us 80 us 0.80 0.70-0.90 0.90 0.5 missed",
                "gateway/get 100 us 110 us 1.10 1.10-1.10 1.05 1 missed",
                "grpc/get 100 us 20 us 0.20 0.20-0.20 0.60 0.5 met",
                "",
                "ratios by target target met median worst",
                "any other call at the server, CPU 0.5 1 of 2 0.50 0.80 json/get",
                "gateway, CPU 1 0 of 1 1.10 1.10 gateway/get"), callTable());
    }

    @Test
    void aReportTakesTheMediansOfSeveralRuns() throws Exception {
        List<String> arguments = new ArrayList<>(List.of("--medians"));
        for (int cost : List.of(10, 40, 90)) {
            run(callCosting("grpc/get", CallTarget.SERVER, 100, cost, cost, 100));
            arguments.add(Files.move(directory.resolve("results"), directory.resolve("run" + cost))
                    .toString());
        }
        printed = new StringWriter();
        assertEquals(0, new CommandLine(new ReportCommand()).setOut(new PrintWriter(printed))
                .execute(arguments.toArray(String[]::new)));
        assertEquals("grpc/get 100 us 40 us 0.40 0.10-0.90 0.70 0.5 met", callTable().get(1));
    }

    private static Contest.Trial callCosting(String call, CallTarget target, Integer... micros) {
        Iterator<Integer> next = List.of(micros).iterator();
        return turn -> {
            int cost = next.next();
            turn.read(call, target, cost, cost + 100);
        };
    }

    private List<String> callTable() {
        return printed.toString().strip().lines().dropWhile(line -> !line.startsWith("medians"))
                .map(line -> line.replaceAll(" +", " ")).toList();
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
