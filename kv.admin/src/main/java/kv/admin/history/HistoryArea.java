package kv.admin.history;

import kv.admin.frame.Area;
import kv.admin.frame.Call;
import kv.admin.frame.Parameter.Type;

/// The console's page `/history` and its API calls. Stateless.
public final class HistoryArea {

    private static final String PREFIX_HELP = "The beginning of the keys.";
    private static final String PERMANENT_HELP =
            "Whether keys whose lease has ended return without a lease.";

    /// Returns the page's definition with its API calls.
    public Area area() {
        return Area.of("history", "History", changes(), preview(), revert(), deletion());
    }

    private static Call deletion() {
        return Call.read("history/deletion", "Returns the largest deletion of a prefix in the last"
                + " hour that can still be undone. Needs the role root.")
                .returns(RecentDeletion.class, RecentDeletion::find);
    }

    private static Call changes() {
        return Call.read("history/changes", "Lists the latest revisions that have changed keys with"
                + " a common beginning. Reads all their changes.")
                .takes("prefix", Type.KEY, PREFIX_HELP)
                .takes("before", Type.INTEGER, "Lists only revisions before this one.")
                .takes("deletions", Type.BOOLEAN, "Whether to list only those that deleted keys.")
                .returns(FolderPast.Changes.class, FolderPast::changes);
    }

    private static Call preview() {
        return Call.read("history/preview", "Says what history/revert would do to each key.")
                .takes("prefix", Type.KEY, PREFIX_HELP)
                .needs("from", Type.STRING, "The state to return to: a revision such as 12, an age"
                        + " such as 5m, or a time such as 14:05 or 2026-03-01T14:05.")
                .takes("zone", Type.STRING, "The time zone of from; UTC if it is missing.")
                .takes("to", Type.INTEGER, "The last revision to undo; the current one if missing.")
                .takes("permanent", Type.BOOLEAN, PERMANENT_HELP)
                .returns(FolderRevert.Result.class, FolderRevert::preview);
    }

    private static Call revert() {
        return Call.change("history/revert", "Undoes the changes between two revisions. Keys that"
                + " were changed later stay as they are.")
                .takes("prefix", Type.KEY, PREFIX_HELP)
                .needs("from", Type.INTEGER, "The revision to return to.")
                .needs("to", Type.INTEGER, "The last revision to undo.")
                .takes("permanent", Type.BOOLEAN, PERMANENT_HELP)
                .confirmedBy(FolderRevert::confirmation)
                .returns(FolderRevert.Result.class, FolderRevert::run);
    }
}
