/// When revisions were made, approximately. The log has no times, so each member notes when it sees
/// revisions. The notes are its own, and nothing that is replicated depends on them.
///
/// [RevisionSampler] observes the member and fills a [Timeline], which [TimelineFile] keeps over a
/// restart. Not here: how clients find the revision of a time (`kv.client.history`).
///
/// A member notes two bounds for its revisions whenever `kvd-engine` wakes for other work. A
/// revision was made before the member sees it, and after the last time at which the member had
/// applied all that it knew to be committed. After a start, a new leader or a silence, that time
/// stands still until a linearizable read succeeds, because the first messages may have waited in
/// buffers.
package kv.member.upkeep.timeline;
