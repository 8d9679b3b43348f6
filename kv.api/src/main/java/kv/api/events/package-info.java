/// The kinds and causes of events, which members record and kvd's clients read. Their names are in
/// stored files and in `/kvd/events`, so a released name never changes.
///
/// Not here: how a member finds events (`kv.member.events`), and their sentences
/// (`kv.client.events`).
package kv.api.events;
