/// The page `/history`: the changes of a folder, and the way back to an earlier state. Not here:
/// the history of a single key (`kv.admin.keys`).
package kv.admin.history;
