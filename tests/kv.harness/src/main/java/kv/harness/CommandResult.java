package kv.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;

/// The exit code and output of a command that has finished.
///
/// @param out the text on standard output
/// @param err the text on standard error
public record CommandResult(int exitCode, String out, String err) {

    /// The text on standard output, followed by that on standard error.
    public String output() {
        return out + err;
    }

    /// Requires the exit code 0, and returns the [#output()].
    public String requireSuccess() {
        assertEquals(0, exitCode, this::output);
        return output();
    }
}
