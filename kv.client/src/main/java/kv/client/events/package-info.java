/// What has happened in a cluster. [Timeline] reads the [sightings][Sighting] of all members,
/// [MemberExits] and [SightingMerge] turn them into events, and [Sentences] describes the events.
/// [NewEvents] follows the timeline, and [LostMembers] tells since when members are down.
///
/// Not here: how a member finds and keeps its events (`kv.member.events`).
package kv.client.events;
