/// When revisions were made, approximately. The log has no times, so each member notes when it sees
/// revisions. The notes are its own, and nothing that is replicated depends on them.
///
/// [RevisionSampler] observes the member and fills a [Timeline], which [TimelineFile] keeps over a
/// restart. Not here: how clients find the revision of a time (`kv.client.history`).
package kv.member.upkeep.timeline;
