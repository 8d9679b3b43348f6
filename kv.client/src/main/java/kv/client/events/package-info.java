/// What has happened in a cluster. [Timeline] merges the [sightings][Sighting] of all members into
/// events, and [Sentences] words them. [LostMembers] tells since when members are down.
///
/// Not here: how a member finds and keeps its events (`kv.member.events`).
package kv.client.events;
