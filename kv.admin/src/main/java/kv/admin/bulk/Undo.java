package kv.admin.bulk;

import kv.admin.frame.Blob;

/// The parameters with which `history/revert` undoes a change.
///
/// @param prefix the common beginning of the changed keys
/// @param from the revision before the first write
/// @param to the revision of the last write
/// @param othersWrote whether other clients have written any keys between these revisions
record Undo(Blob prefix, long from, long to, boolean othersWrote) {
}
