package kv.daemon;

import java.util.List;

/// Lets the tests of other packages run a command of `kvd` in their JVM.
public final class ToolRunner {

    private ToolRunner() {
    }

    /// @return the exit code
    public static int run(List<String> arguments) {
        return ToolCommands.run(arguments).orElseThrow();
    }
}
