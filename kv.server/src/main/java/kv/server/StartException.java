package kv.server;

import java.util.Optional;
import kv.member.config.RefusedStart;

/// A server cannot start: its settings contradict each other, an address is in use, or the data
/// directory cannot be used. The message consists of the summary, the reason and the next step.
public final class StartException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final RefusedStart refusal;

    StartException(RefusedStart refusal) {
        super(refusal.getMessage() + ": " + refusal.reason() + refusal.nextStep()
                .map(step -> (refusal.reason().endsWith(".") ? "" : ".") + " Next: " + step)
                .orElse(""), refusal);
        this.refusal = refusal;
    }

    /// What has failed, in etcd's words where etcd has the same error.
    public String summary() {
        return refusal.getMessage();
    }

    /// Why the start has failed.
    public String reason() {
        return refusal.reason();
    }

    /// What the operator can do to make the start succeed, if that is known.
    public Optional<String> nextStep() {
        return refusal.nextStep();
    }
}
