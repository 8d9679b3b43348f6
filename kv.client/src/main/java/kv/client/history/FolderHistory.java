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
/// @param compacted the revision before which the server has no changes; 0 if it has them all
/// @param omitted whether the server has older changes than these
public record FolderHistory(List<Step> steps, long compacted, boolean omitted) {

    /// What one revision has done to the keys.
    ///
    /// @param key the first key that the revision has changed
    public record Step(long revision, long created, long changed, long deleted, ByteString key) {

        /// The number of keys that the revision has created, changed or deleted.
        public long keys() {
            return created + changed + deleted;
        }

        private Step plus(Event event) {
            if (event.getType() == Event.EventType.DELETE) {
                return new Step(revision, created, changed, deleted + 1, key);
            }
            return event.getKv().getVersion() == 1
                    ? new Step(revision, created + 1, changed, deleted, key)
                    : new Step(revision, created, changed + 1, deleted, key);
        }
    }

    /// Selects the revisions to list.
    ///
    /// @param most the maximum number of revisions
    /// @param deletions whether to list only revisions that have deleted keys
    public record Selection(Period period, int most, boolean deletions) {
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
        int omitted = Math.max(0, steps.size() - wanted.most());
        return new FolderHistory(steps.stream().skip(omitted).toList(), compacted, omitted > 0);
    }

    /// Keeps one step more than the maximum, to show that older steps exist.
    private static void endStep(Deque<Step> steps, Selection wanted) {
        if (wanted.deletions() && !steps.isEmpty() && steps.getLast().deleted() == 0) {
            steps.removeLast();
        }
        if (steps.size() - 1 > wanted.most()) {
            steps.remove();
        }
    }
}
