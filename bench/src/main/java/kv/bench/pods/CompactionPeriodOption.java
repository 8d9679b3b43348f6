package kv.bench.pods;

import picocli.CommandLine.Option;

/// The option `--compact-every`, which all commands that send the pod load share.
final class CompactionPeriodOption {

    @Option(names = "--compact-every", defaultValue = "30",
            description = "Seconds between compactions, and of the history that they keep.")
    private int seconds;

    int seconds() {
        if (seconds < 1) {
            throw new IllegalArgumentException("--compact-every must be at least 1");
        }
        return seconds;
    }
}
