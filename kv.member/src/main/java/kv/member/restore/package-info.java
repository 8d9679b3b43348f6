/// How the revision rises after a restore, so that no client sees a revision twice.
///
/// [RevisionBump] has the rule for the new revision, and the log entry that sets it. [PendingBump]
/// lets the first leader of separately restored members write that entry, and keeps the entry from
/// members that were restored in another way. "The revision after a restore" in
/// `docs/internals/consensus.md` has the design.
///
/// Not here: the commands that restore (`kv.daemon.backup`), and the rows of a bump
/// (`kv.store.mvcc`).
package kv.member.restore;
