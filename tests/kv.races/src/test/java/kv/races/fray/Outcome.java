package kv.races.fray;

/// The exit status of a process, and all that the process has printed.
public record Outcome(int status, String output) {

    /// The last line, which is the summary of an [Explorer].
    public String lastLine() {
        return output.lines().toList().getLast();
    }
}
