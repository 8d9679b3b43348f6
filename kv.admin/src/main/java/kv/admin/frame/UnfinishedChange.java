package kv.admin.frame;

import kv.api.KvException;
import kv.client.keys.KeyOutcomeCounts;

/// A change of many keys that has failed after some of them were written.
public final class UnfinishedChange extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final KvException refusal;

    /// @param change the name of the change, such as `copy`
    /// @param next a sentence that tells the user how to continue
    public UnfinishedChange(KvException refusal, String change, KeyOutcomeCounts<?> done,
            String next) {
        super(progress(change, done) + " " + next, refusal, false, false);
        this.refusal = refusal;
    }

    /// Says how far a change has come.
    public static String progress(String change, KeyOutcomeCounts<?> done) {
        return "The " + change + " stopped halfway. " + done.text() + ".";
    }

    /// The error that has stopped the change.
    public KvException refusal() {
        return refusal;
    }
}
