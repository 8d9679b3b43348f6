package kv.admin.frame;

import kv.api.KvException;
import kv.client.keys.Tally;

/// A change of many keys that has failed after some of them were written.
public final class Unfinished extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final KvException refusal;

    /// @param change its name, such as `copy`
    /// @param next a sentence with the next step
    public Unfinished(KvException refusal, String change, Tally<?> done, String next) {
        super("The " + change + " stopped halfway. " + done.text() + ". " + next, refusal, false,
                false);
        this.refusal = refusal;
    }

    /// Why it has stopped.
    public KvException refusal() {
        return refusal;
    }
}
