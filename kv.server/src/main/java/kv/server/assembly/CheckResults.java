package kv.server.assembly;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Consumer;
import kv.member.config.RefusedStart;
import kv.server.flags.NothingToRun;

/// Collects the results of the startup checks. A [SettingsDryRun] prints each result as a line at
/// once; a real start ends at the first refusal. Confined to one thread.
public final class CheckResults {

    /// A check with a result that later checks need.
    interface Step<T> {
        T run() throws IOException;
    }

    /// A check without a result.
    interface Check {
        void run() throws IOException;
    }

    private final Consumer<String> lines;
    private final boolean continuesAfterRefusal;
    private boolean warned;
    private boolean refused;

    /// @param lines receives each result
    public CheckResults(Consumer<String> lines) {
        this(lines, true);
    }

    private CheckResults(Consumer<String> lines, boolean continuesAfterRefusal) {
        this.lines = lines;
        this.continuesAfterRefusal = continuesAfterRefusal;
    }

    /// Creates the collector for a real start, which prints nothing and rethrows a step's failure.
    static CheckResults ofStart() {
        return new CheckResults(unused -> { }, false);
    }

    void reportOk(String topic, String text) {
        print("ok", topic, text);
    }

    void warn(String topic, String text) {
        warned = true;
        print("warning", topic, text);
    }

    /// Reports why a start would be refused.
    public void refuse(String topic, String text) {
        refused = true;
        print("refused", topic, text);
    }

    private void print(String result, String topic, String text) {
        lines.accept(String.format("%-8s %s: %s", result, topic, text));
    }

    /// Runs a check, and reports a failure with the message that a real start would give.
    ///
    /// @return the result of the check; empty if the check has failed
    <T> Optional<T> attempt(String topic, Step<T> step) {
        try {
            return Optional.of(step.run());
        } catch (NothingToRun text) {
            throw text;
        } catch (IOException failed) {
            refuse(topic, new UncheckedIOException("cannot read a file", failed));
        } catch (RuntimeException failed) {
            refuse(topic, failed);
        }
        return Optional.empty();
    }

    private void refuse(String topic, RuntimeException failure) {
        if (!continuesAfterRefusal) {
            throw failure;
        }
        RefusedStart refusal = StartFailure.of(failure);
        refuse(topic, refusal.getMessage() + ": " + refusal.reason()
                + refusal.nextStep().map(step -> "\n         Next: " + step).orElse(""));
    }

    void check(String topic, Check check) {
        attempt(topic, () -> {
            check.run();
            return check;
        });
    }

    /// Whether a start would be refused.
    public boolean hasRefusal() {
        return refused;
    }

    /// The result of all checks, as a sentence.
    ///
    /// @param action what kvd can or cannot do
    public String summary(String action) {
        return refused ? "kvd cannot " + action + ". Nothing was changed."
                : "kvd can " + action + (warned ? "; read the warnings first." : ".");
    }
}
