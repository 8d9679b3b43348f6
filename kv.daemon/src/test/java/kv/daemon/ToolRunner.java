package kv.daemon;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Lets the tests of other packages run a command of `kvd` in their JVM.
public final class ToolRunner {

    private ToolRunner() {
    }

    /// Runs `kvd check-config --stdin`, and returns the exit code.
    public static int checkConfig(Path input) throws IOException {
        try (InputStream in = Files.newInputStream(input)) {
            return CheckConfigCommand.run(List.of("--stdin"), Map.of(), in, System.out, System.err)
                    .number();
        }
    }

    /// @return the exit code
    public static int run(List<String> arguments) {
        return ToolCommands.run(arguments).orElseThrow();
    }
}
