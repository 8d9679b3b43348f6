/// The page with the timeline of the cluster. Read [EventsArea].
///
/// Not here: the merging of the members' records, which kvsh shares (`kv.client.events`).
package kv.admin.events;
