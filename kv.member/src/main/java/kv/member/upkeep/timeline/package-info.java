/// When revisions were made, approximately. The log has no times, so each member records when it
/// sees revisions. These records are local, and the result of no entry depends on them.
///
/// [RevisionSampler] observes the member and fills a [RevisionTimeline], which
/// [RevisionTimelineFile] keeps over a restart. Not here: how clients find the revision of a time
/// (`kv.client.history`).
///
/// A member notes two bounds for its revisions whenever `kvd-engine` wakes for other work. A
/// revision was made before the member sees it, and after the last time at which the member had
/// applied all that it knew to be committed. After a start, a new leader or a silence, that time
/// stands still until a linearizable read succeeds, because the first messages may have waited in
/// buffers.
///
/// Clients use the most exact answer of any member. The time of a revision is known in this way:
///
/// - A recent one to about a second, or the election timeout if that is longer.
/// - An older one to a second on a quiet cluster, and to about 2 % of its age on a busy one.
/// - One that a member has missed, or saw in the five seconds before a crash, to the whole time in
///   which the member was away.
/// - One from before a member's first start with 0.3 or later, or from a restored snapshot, only as
///   before that start.
package kv.member.upkeep.timeline;
