package kv.bench.contest;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// The command `bench report`, which shows the results of earlier runs together.
@Command(
        name = "report",
        description = "Prints one table from files that --results has written.",
        mixinStandardHelpOptions = true)
public final class ReportCommand implements Callable<Integer> {

    @Parameters(arity = "1..*", paramLabel = "FILE",
            description = "If several files have a row, the last one counts, unless --medians"
                    + " is given.")
    private List<Path> files;

    @Option(names = "--medians", description = "Takes the medians over all files that have a row.")
    private boolean medians;

    @Option(names = "--chart", description = "Draws the main ratios into an SVG file.")
    private Path chart;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        ContestResults all = new ContestResults();
        for (Path file : files) {
            if (medians) {
                all.addAll(ContestResults.read(file));
            } else {
                all.update(ContestResults.read(file));
            }
        }
        all.show(spec.commandLine().getOut(), chart);
        return 0;
    }
}
