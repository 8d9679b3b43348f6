/// Undoes one copy, rename, import or deletion, and nothing else.
///
/// A [Journal] has the names and revisions of the action's own writes, but no values. [ActionUndo]
/// takes the earlier values from the key history, and a renamed key's value from its new name. Each
/// of its writes compares the revisions of the keys, so a later change is never overwritten. A key
/// that somebody has deleted since stays deleted, and so does the key of a lock.
///
/// Not here: reverting all changes of a period (`kv.client.history`).
package kv.client.undo;
