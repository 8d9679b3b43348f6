package kv.shell.flags;

import kv.shell.session.CommandFailure;
import kv.shell.session.ExitCode;
import picocli.CommandLine.Option;

/// The flag `--consistency` of commands that read keys.
public final class ConsistencyOption {

    @Option(names = "--consistency", paramLabel = "l|s", defaultValue = "l",
            description = "linearizable, or serializable from one member, also without a quorum")
    private String value = "l";

    /// Whether the endpoint may respond from its own state, without contacting the leader.
    public boolean serializable() {
        return serializable(value);
    }

    /// Reads a value of the flag, as [#serializable()] does.
    public static boolean serializable(String value) {
        return switch (value) {
            case "s" -> true;
            case "l" -> false;
            default -> throw new CommandFailure(
                    ExitCode.BAD_FEATURE, "unknown consistency flag \"" + value + "\"");
        };
    }
}
