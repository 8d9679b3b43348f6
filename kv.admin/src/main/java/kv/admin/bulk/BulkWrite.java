package kv.admin.bulk;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import kv.admin.bulk.OutcomeGroups.OutcomeGroup;
import kv.admin.frame.Call;
import kv.admin.frame.Masks;
import kv.admin.frame.Parameter.Type;
import kv.admin.frame.Refusal;
import kv.admin.frame.UnfinishedChange;
import kv.admin.frame.Visit;
import kv.api.KvException;
import kv.client.copy.CopyOptions;
import kv.client.copy.KeyWrite;
import kv.client.copy.Outcome;
import kv.client.copy.Outcomes;
import kv.client.keys.KeyOutcomeCounts;
import kv.client.keys.KeySpace;
import kv.client.undo.Journal;

/// Runs or previews one copy, rename or import, and collects its result. Only its journal grows
/// with the number of keys, up to a limit. Used by one thread.
final class BulkWrite implements Outcomes, ObservedKeys.Observer {

    /// Servers' default limit on the operations in one transaction.
    static final int MAX_TXN_OPERATIONS = 128;

    private final Visit visit;
    private final Masks masks;
    private final Journals journals;
    private final Journal journal;
    private final OutcomeGroups<Outcome> groups = new OutcomeGroups<>();
    private long firstReadRevision;
    private boolean hasWritten;
    private long plannedJournalBytes;
    private long leaseChangeCount;

    /// What was done, or would be done.
    ///
    /// @param created the number of new keys
    /// @param replaced the number of keys that were overwritten
    /// @param same the number of keys that already had the value
    /// @param kept the number of keys that had another value, and still have it
    /// @param groups with the outcomes `created`, `replaced`, `same`, `kept`, `expired` and `lock`
    /// @param revision the revision at the start, for the parameter `replaceUpTo`
    /// @param wrote whether the change has written anything
    /// @param tooLargeToUndo whether the change has too many keys for `keys/undo`
    /// @param undoShare its share of the keys that `keys/undo` can remember for one action, which
    ///     may consist of several imports
    /// @param leaseChanges the number of overwritten keys that get another lease, or lose theirs
    record Copied(long created, long replaced, long same, long kept, List<OutcomeGroup> groups,
            long revision, boolean wrote, boolean tooLargeToUndo, double undoShare,
            long leaseChanges) {
    }

    BulkWrite(Visit visit, Masks masks, Journals journals, Journal journal) {
        this.journals = journals;
        this.journal = journal;
        this.visit = visit;
        this.masks = masks;
    }

    /// Declares a call with the parameters that this class reads. A preview counts as a change,
    /// because it tests the user's rights with write requests.
    static Call.Draft call(String path, String summary) {
        return Journals.undoable(Call.change(path, summary))
                .takes("preview", Type.BOOLEAN, "Whether to write nothing, and to report what"
                        + " would happen if existing values were replaced.")
                .takes("replaceUpTo", Type.INTEGER, "The revision of a preview. Values that have"
                        + " not changed since are replaced. Without it, existing values stay.");
    }

    /// @param verb names the change in an error
    /// @param next tells the user how to continue after an error
    /// @param work must report its outcomes to this object
    Copied run(String verb, String next, BiConsumer<KeySpace, CopyOptions> work) {
        Journals.checkName(visit);
        KeyOutcomeCounts<Outcome> counts = groups.counts();
        long replaceUpTo = isPreview() ? Long.MAX_VALUE : visit.values().number("replaceUpTo", 0);
        try {
            work.accept(new ObservedKeys(KeySpace.of(visit.cluster()), this),
                    new CopyOptions(replaceUpTo, isPreview(), MAX_TXN_OPERATIONS));
        } catch (KvException refusal) {
            throw !hasWritten ? refusal : new UnfinishedChange(refusal, verb, counts, next);
        } catch (Refusal refusal) {
            throw !hasWritten ? refusal : new Refusal(refusal.status(),
                    refusal.getMessage() + " " + UnfinishedChange.progress(verb, counts));
        } finally {
            journals.remember(visit, journal);
        }
        return new Copied(counts.count(Outcome.CREATED), counts.count(Outcome.REPLACED),
                counts.count(Outcome.SAME), counts.count(Outcome.KEPT), groups.list(),
                firstReadRevision, hasWritten,
                isPreview() ? plannedJournalBytes > Journal.MAX_BYTES : !journal.isComplete(),
                (double) plannedJournalBytes / Journal.MAX_BYTES, leaseChangeCount);
    }

    private boolean isPreview() {
        return visit.values().flag("preview");
    }

    @Override
    public void add(Outcome outcome, ByteString key) {
        // A preview must not tell that a masked value equals a known value.
        Outcome shown = outcome == Outcome.SAME && isPreview() && masks.hide(key)
                ? Outcome.REPLACED : outcome;
        groups.add(shown, key);
        plannedJournalBytes += Journal.bytesFor(key);
    }

    @Override
    public void onLeaseChange() {
        leaseChangeCount++;
    }

    @Override
    public void onTransaction(List<KeyWrite> writes, OptionalLong revision) {
        journal.add(writes, revision);
    }

    @Override
    public void onResponse(long revision, boolean wrote) {
        if (firstReadRevision == 0) {
            firstReadRevision = revision;
        }
        hasWritten |= wrote;
    }
}
