package kv.admin.bulk;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kv.admin.bulk.OutcomeGroups.OutcomeGroup;
import kv.admin.frame.Blob;
import kv.admin.frame.Call;
import kv.admin.frame.Parameter.Type;
import kv.admin.frame.Refusal;
import kv.admin.frame.UnfinishedChange;
import kv.admin.frame.Visit;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.client.history.ChangeSource;
import kv.client.keys.KeyOutcomeCounts;
import kv.client.keys.KeySpace;
import kv.client.keys.Separator;
import kv.client.leases.LeaseReader;
import kv.client.undo.ActionUndo;
import kv.client.undo.Journal;
import kv.client.undo.UndoEffect;

/// The call that undoes a copy, a rename, an import or a deletion. An instance collects the result
/// of one request, on its thread.
public final class UndoCall implements ActionUndo.Effects {

    private static final int MAX_FOLDERS = 50;

    private final Separator separator;
    private final Journal journal;
    private final boolean preview;
    /// The folder that has all keys of the action.
    private final ByteString top;
    private final OutcomeGroups<UndoEffect> groups = new OutcomeGroups<>();
    private final Map<ByteString, Long> keysByFolder =
            new TreeMap<>(ByteString.unsignedLexicographicalComparator());
    private int nextPosition;

    /// @param keys the number of keys in the folder that the undo changes
    record Folder(Blob name, long keys) {
    }

    /// What was undone, or would be.
    ///
    /// @param changed the number of keys that the undo changes
    /// @param skipped the number of keys that stay as they are
    /// @param groups with the outcomes `moved_back`, `restored` and `deleted`; the others are the
    ///     reasons for skipping a key
    record Undone(long changed, long skipped, List<Folder> folders, List<OutcomeGroup> groups) {
    }

    /// @param known whether the console still has the journal of a change
    record Known(boolean known) {
    }

    private UndoCall(Separator separator, Journal journal, boolean preview) {
        this.separator = separator;
        this.journal = journal;
        this.preview = preview;
        top = separator.folder(journal.prefix());
    }

    /// The call `keys/undo`.
    public static Call of(Journals journals) {
        return Call.change("keys/undo", "Undoes the writes of a copy, rename, import or deletion.")
                .needs(Journals.PARAMETER, Type.STRING, "The name that the change was given.")
                .takes("preview", Type.BOOLEAN, "Whether to write nothing.")
                .takes(CopyCalls.SEPARATOR, Type.STRING, "The separator; / if it is missing.")
                .returns(Undone.class, visit -> run(visit, journals));
    }

    /// The call `keys/undoable`.
    public static Call known(Journals journals) {
        return Call.read("keys/undoable", "Says whether keys/undo still knows a change.")
                .needs(Journals.PARAMETER, Type.STRING, "The name that the change was given.")
                .returns(Known.class, visit -> new Known(journals.find(visit).isPresent()));
    }

    private static Undone run(Visit visit, Journals journals) {
        Journal journal = journals.find(visit).orElseThrow(() -> unknownAction(visit));
        boolean preview = visit.values().flag("preview");
        var result =
                new UndoCall(CopyCalls.separator(visit).orElse(Separator.SLASH), journal, preview);
        try {
            new ActionUndo(KeySpace.of(visit.cluster()), ChangeSource.of(visit.patientCluster()),
                    journal, new LeaseReader(visit.cluster())::exists, preview, result).run();
        } catch (KvException refusal) {
            throw preview || result.keysByFolder.isEmpty() ? refusal : new UnfinishedChange(
                    refusal, "undo", result.groups.counts(), "To continue, undo again.");
        }
        if (!preview) {
            journals.forget(visit);
        }
        return result.undone();
    }

    private static Refusal unknownAction(Visit visit) {
        if (visit.user().isEmpty()) {
            // A user whose session has ended is a guest. If the cluster has users, it refuses this
            // read, and the page asks for the login under which the journal is kept.
            KeySpace.of(visit.cluster()).range(RangeRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8(Journals.PARAMETER)).setCountOnly(true)
                    .build());
        }
        return new Refusal(410, "This console knows no writes of that change. The console may have"
                + " restarted, or the change may still run, have written nothing, or be too large"
                + " or too old. The page History shows what has changed.");
    }

    @Override
    public void acceptUnlisted(UndoEffect effect, ByteString start, long keyCount) {
        nextPosition += (int) keyCount;
        groups.addUnlisted(effect, start, keyCount);
    }

    @Override
    public void accept(UndoEffect effect, ByteString key) {
        int position = nextPosition++;
        if (effect == UndoEffect.CHANGED && journal.wasUndone(position)) {
            return; // by an interrupted run of this undo
        }
        if (effect.writes() && !preview) {
            journal.markUndone(position);
        }
        groups.add(effect, key);
        if (effect.writes()) {
            ByteString level = separator.level(key, top.size());
            boolean listed = separator.continues(level, top.size())
                    && (keysByFolder.size() < MAX_FOLDERS || keysByFolder.containsKey(level));
            keysByFolder.merge(listed ? level : top, 1L, Long::sum);
        }
    }

    private Undone undone() {
        KeyOutcomeCounts<UndoEffect> counts = groups.counts();
        return new Undone(counts.sum(UndoEffect::writes), counts.sum(effect -> !effect.writes()),
                keysByFolder.entrySet().stream()
                        .map(folder -> new Folder(Blob.of(folder.getKey()), folder.getValue()))
                        .toList(),
                groups.list());
    }
}
