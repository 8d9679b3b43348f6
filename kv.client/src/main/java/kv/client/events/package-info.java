/// What has happened in a cluster. [EventTimeline] reads the [sightings][EventSighting] of all
/// members, [MemberExits] and [SightingMerge] turn them into events, and [EventSentences] describes
/// the events. [NewEventFilter] follows the timeline, and [LostMembers] tells since when members
/// are down.
///
/// Not here: how a member finds and keeps its events (`kv.member.events`).
package kv.client.events;
