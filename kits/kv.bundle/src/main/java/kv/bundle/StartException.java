package kv.bundle;

import java.util.Optional;

/// A server cannot start: its settings contradict each other, an address is in use, or the data
/// directory cannot be used. The message consists of the summary, the reason and the next step.
public final class StartException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String summary;
    private final String reason;
    /// The advice for the operator; empty if there is none.
    private final String nextStep;

    StartException(String summary, String reason, String nextStep, Throwable cause) {
        super(summary + ": " + reason + (nextStep.isEmpty() ? ""
                : (reason.endsWith(".") ? "" : ".") + " Next: " + nextStep), cause);
        this.summary = summary;
        this.reason = reason;
        this.nextStep = nextStep;
    }

    /// What has failed, in etcd's words where etcd has the same error.
    public String summary() {
        return summary;
    }

    /// Why the start has failed.
    public String reason() {
        return reason;
    }

    /// What the operator can do to fix the failure, if known.
    public Optional<String> nextStep() {
        return Optional.of(nextStep).filter(step -> !step.isEmpty());
    }
}
