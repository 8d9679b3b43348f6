package kv.client.history;

import com.google.protobuf.ByteString;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.LongConsumer;
import kv.api.KvException;
import kv.api.pb.mvccpb.Event;
import kv.client.call.Caller;
import kv.client.keys.KeyRange;

/// The revisions that have changed a range of keys, each with the numbers of its created, changed
/// and deleted keys.
///
/// @param steps the newest revisions, the oldest of them first
/// @param compactRevision the revision before which the server has no changes; 0 if it has them all
/// @param hasOlderSteps whether the server has older changes than these
public record FolderHistory(List<Step> steps, long compactRevision, boolean hasOlderSteps) {

    /// What one revision has done to the keys.
    ///
    /// @param firstKey the first key that the revision has changed
    public record Step(long revision, long createdCount, long changedCount, long deletedCount,
            ByteString firstKey) {

        /// The number of keys that the revision has created, changed or deleted.
        public long keyCount() {
            return createdCount + changedCount + deletedCount;
        }

        private Step plus(Event event) {
            if (event.getType() == Event.EventType.DELETE) {
                return new Step(revision, createdCount, changedCount, deletedCount + 1, firstKey);
            }
            return event.getKv().getVersion() == 1
                    ? new Step(revision, createdCount + 1, changedCount, deletedCount, firstKey)
                    : new Step(revision, createdCount, changedCount + 1, deletedCount, firstKey);
        }
    }

    /// Selects the revisions to list.
    ///
    /// @param maxSteps the maximum number of revisions
    /// @param onlyDeletions whether to list only revisions that have deleted keys
    public record Selection(RevisionPeriod period, int maxSteps, boolean onlyDeletions) {
    }

    /// Reads the history. The caller blocks.
    ///
    /// @param progress receives the revision of each change that is read
    /// @throws KvException if the server refuses or the timeout has passed
    public static FolderHistory read(
            Caller caller, KeyRange range, Selection wanted, LongConsumer progress) {
        Deque<Step> steps = new ArrayDeque<>();
        long compacted = new PastEvents(caller, range, wanted.period().to())
                .read(wanted.period().from() + 1, false, event -> {
                    long revision = event.getKv().getModRevision();
                    if (steps.isEmpty() || steps.getLast().revision() != revision) {
                        endStep(steps, wanted);
                        steps.add(new Step(revision, 0, 0, 0, event.getKv().getKey()));
                        progress.accept(revision);
                    }
                    steps.add(steps.removeLast().plus(event));
                });
        endStep(steps, wanted);
        int omitted = Math.max(0, steps.size() - wanted.maxSteps());
        return new FolderHistory(steps.stream().skip(omitted).toList(), compacted, omitted > 0);
    }

    /// Keeps one step more than the maximum, to show that older steps exist.
    private static void endStep(Deque<Step> steps, Selection wanted) {
        if (wanted.onlyDeletions() && !steps.isEmpty() && steps.getLast().deletedCount() == 0) {
            steps.removeLast();
        }
        if (steps.size() - 1 > wanted.maxSteps()) {
            steps.remove();
        }
    }
}
