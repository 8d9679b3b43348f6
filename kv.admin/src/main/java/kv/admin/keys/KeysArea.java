package kv.admin.keys;

import kv.admin.bulk.CopyCalls;
import kv.admin.bulk.DeleteSelectionCall;
import kv.admin.bulk.ExportCalls;
import kv.admin.bulk.ImportCall;
import kv.admin.bulk.Journals;
import kv.admin.bulk.UndoCall;
import kv.admin.frame.Area;
import kv.admin.frame.Call;
import kv.admin.frame.Download;
import kv.admin.frame.Masks;
import kv.admin.frame.Parameter.Type;

/// The page `/keys`: keys as a tree, their values, history and changes. Thread-safe.
public final class KeysArea {

    private static final String MODIFIED = "The revision of the value that the user has seen; 0 if"
            + " there was no such key. If it is another one now, nothing changes.";
    private static final String REPEATED = "Whether keys that were permitted to the user within"
            + " the last minute may be left out. That makes frequent reads cheaper.";

    private final Masks masks;
    private final KeyTree tree;
    private final KeyPast past;
    private final KeyChanges changes;
    private final Journals journals = new Journals();

    /// @param masks keys whose values are hidden
    public KeysArea(Masks masks) {
        this.masks = masks;
        tree = new KeyTree(masks, new RightsCache(System::nanoTime));
        past = new KeyPast(masks);
        changes = new KeyChanges(masks);
    }

    /// The page and its calls.
    public Area area() {
        return Area.of("keys", "Keys", level(), names(), count(), search(), value(), reveal(),
                history(), compare(), save(), restore(), delete(), deleteAll(),
                revision(), download(), Expiry.call(),
                Editing.merge(), Editing.checkYaml(), Editing.check(),
                CopyCalls.copy(masks, journals), CopyCalls.rename(masks, journals),
                ImportCall.of(masks, journals), ExportCalls.folder(), ExportCalls.selection(),
                DeleteSelectionCall.of(journals), UndoCall.of(journals), UndoCall.known(journals));
    }

    private Call level() {
        return Call.read("keys/level", "Lists keys like a folder: those with a common beginning up"
                + " to the next separator are one entry.")
                .takes("prefix", Type.KEY, "The beginning of the keys.")
                .takes("separator", Type.STRING, "The separator; / if it is missing.")
                .takes("after", Type.KEY, "The last entry of the previous response.")
                .takes("revision", Type.INTEGER, "The revision at which to read them.")
                .takes(ConsistencyParameter.NAME, Type.STRING, ConsistencyParameter.SUMMARY)
                .takes("repeated", Type.BOOLEAN, REPEATED)
                .returns(KeyTree.Level.class, tree::level);
    }

    private Call names() {
        return Call.read("keys/names", "Lists the first 50 names of a level, if they are text.")
                .needs("prefix", Type.KEY, "The beginning of the keys.")
                .takes(ConsistencyParameter.NAME, Type.STRING, ConsistencyParameter.SUMMARY)
                .returns(KeyTree.Names.class, tree::names);
    }

    private Call count() {
        return Call.read("keys/count", "Counts keys.")
                .takes("prefix", Type.KEY, "The beginning of the keys.")
                .takes(ConsistencyParameter.NAME, Type.STRING, ConsistencyParameter.SUMMARY)
                .takes("repeated", Type.BOOLEAN, REPEATED)
                .returns(KeyTree.Count.class, tree::count);
    }

    private Call search() {
        return Call.read("keys/search", "Finds keys that contain a text, for up to two seconds.")
                .needs("text", Type.STRING, "The text.")
                .takes("ignoreCase", Type.BOOLEAN, "Whether upper and lower case match alike.")
                .takes("regex", Type.BOOLEAN, "Whether the text is a regular expression (RE2).")
                .takes("values", Type.BOOLEAN, "Whether to search the values too.")
                .takes("prefix", Type.KEY, "The beginning of the keys.")
                .takes("after", Type.KEY, "Where the previous response has stopped.")
                .takes(ConsistencyParameter.NAME, Type.STRING, ConsistencyParameter.SUMMARY)
                .returns(KeyTree.Matches.class, tree::search);
    }

    private Call value() {
        return Call.read("keys/value", "Returns the value of a key. A key that does not exist gives"
                + " an empty object.")
                .needs("key", Type.KEY, "The key.")
                .takes("revision", Type.INTEGER, "The revision at which to read it.")
                .takes(ConsistencyParameter.NAME, Type.STRING, ConsistencyParameter.SUMMARY)
                .returns(Value.class, past::value);
    }

    private Call reveal() {
        return Call.reveal("keys/reveal", "Returns the value of a key even if it is hidden.")
                .needs("key", Type.KEY, "The key.")
                .takes("revision", Type.INTEGER, "The revision at which to read it.")
                .takes(ConsistencyParameter.NAME, Type.STRING, ConsistencyParameter.SUMMARY)
                .returns(Value.class, past::reveal);
    }

    private Call revision() {
        return Call.read("keys/revision", "Returns the revision of the cluster, and that of a key.")
                .takes("key", Type.KEY, "The key.")
                .returns(KeyTree.Revision.class, tree::revision);
    }

    private Call download() {
        return Call.file("keys/download", "Sends the bytes of a value, even if it is hidden.")
                .needs("key", Type.KEY, "The key.")
                .takes("revision", Type.INTEGER, "The revision at which to read it.")
                .takes(ConsistencyParameter.NAME, Type.STRING, ConsistencyParameter.SUMMARY)
                .returns(Download.class, KeyPast::download);
    }

    private Call history() {
        return Call.read("keys/history", "Lists the latest values of a key, the newest first.")
                .needs("key", Type.KEY, "The key.")
                .takes("before", Type.INTEGER, "Lists only values from before this revision.")
                .takes("quick", Type.BOOLEAN, "Whether to stop at the key's creation, as with"
                        + " before. Otherwise all changes of the cluster are searched, which"
                        + " needs a quorum.")
                .takes("deletions", Type.BOOLEAN, "Whether to search all changes even with before.")
                .takes(ConsistencyParameter.NAME, Type.STRING, ConsistencyParameter.SUMMARY)
                .takes("times", Type.BOOLEAN, "Whether to ask the members for the times.")
                .returns(KeyPast.History.class, past::history);
    }

    private Call compare() {
        return Call.read("keys/compare", "Compares two values of a key.")
                .needs("key", Type.KEY, "The key.")
                .needs("from", Type.INTEGER, "The revision of the first value.")
                .takes("to", Type.INTEGER, "The revision of the second value; 0 for now.")
                .takes(ConsistencyParameter.NAME, Type.STRING, ConsistencyParameter.SUMMARY)
                .returns(KeyPast.Comparison.class, past::compare);
    }

    private Call save() {
        return Call.change("keys/save", "Writes a key.")
                .needs("key", Type.KEY, "The key.")
                .needs("value", Type.VALUE, "The new value.")
                .needs("modified", Type.INTEGER, MODIFIED)
                .takes("lease", Type.STRING, "A lease in hex, or empty text for none; if it is"
                        + " missing, the key keeps its lease.")
                .takes("ttl", Type.STRING, "Instead of lease: a duration such as 90s or 2h, after"
                        + " which the key expires. It gets a new lease.")
                .returns(KeyChanges.Result.class, changes::save);
    }

    private Call restore() {
        return Call.change("keys/restore", "Writes an earlier value of a key again. A key that"
                + " exists keeps its lease, or stays without one.")
                .needs("key", Type.KEY, "The key.")
                .needs("revision", Type.INTEGER, "The revision of the earlier value.")
                .needs("modified", Type.INTEGER, MODIFIED)
                .takes("permanent", Type.BOOLEAN, "Whether a deleted key whose lease has ended"
                        + " returns without one. Otherwise the response has the status 410.")
                .takes("deletion", Type.INTEGER, "To undo a deletion, its revision. The key then"
                        + " stays deleted if somebody has deleted it again since.")
                .returns(KeyChanges.Result.class, changes::restore);
    }

    private Call delete() {
        return Call.change("keys/delete", "Deletes a key. keys/restore brings it back.")
                .needs("key", Type.KEY, "The key.")
                .needs("modified", Type.INTEGER, MODIFIED)
                .returns(KeyChanges.Result.class, changes::delete);
    }

    private Call deleteAll() {
        return Journals.undoable(
                        Call.change("keys/delete-all", "Deletes all keys with a common beginning."))
                .needs("prefix", Type.KEY, "The beginning of the keys.")
                .needs("revision", Type.INTEGER, "The revision at which the user has seen them."
                        + " If one was written since, nothing changes.")
                .confirmedBy(changes::confirmDeletion)
                .returns(KeyChanges.Deleted.class, visit -> changes.deleteAll(visit, journals));
    }
}
