/// Counts what clients ask of a member, by user, address and key prefix, in fixed memory. Read
/// [TrafficMeter] first, and [HeavyHitters] for the error of the numbers.
///
/// Each event loop counts traffic in tables of its own, which keep the heaviest names by the
/// algorithm of Misra and Gries. Watchers are counted only when a report is requested.
///
/// A member keeps the 128 users, addresses and prefixes with the most load. Up to that many, the
/// numbers are exact. Beyond it none is too high, and each lacks at most 1/64 of all load. With
/// more than 20,000 watchers on one event loop, their prefixes are estimated from a sample.
///
/// Each request of a stream counts as one. Its responses count in portions of 4 KiB, for the prefix
/// of its latest request. Requests of the v2 API count with the JSON of their keys, but its
/// watchers are not among the watchers.
package kv.member.call.traffic;
