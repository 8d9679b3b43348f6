package kv.integration.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;

/// The log of a drill's steps and calls. The steps are kept for the report of a failure; steps and
/// calls are also written to `drill.log`, beside the logs of the members.
final class DrillJournal {

    private final Path file;
    private final List<String> steps = new ArrayList<>();

    DrillJournal(Path directory) {
        file = directory.resolve("drill.log");
    }

    void logStep(String text) throws IOException {
        steps.add(write(text));
    }

    void logCall(String text) throws IOException {
        write("    " + text);
    }

    private String write(String text) throws IOException {
        String line = "%1$tT.%1$tL %2$s".formatted(LocalTime.now(), text);
        Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        return line;
    }

    @Override
    public String toString() {
        return String.join("\n", steps);
    }
}
