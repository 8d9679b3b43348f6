/// Counts what clients ask of a member, by user, address and key prefix, in fixed memory. Read
/// [Traffic] first, and [HeavyHitters] for the error of the numbers.
///
/// Each event loop counts traffic in tables of its own, which keep the heaviest names by the
/// algorithm of Misra and Gries. Watchers are counted only when a report is requested.
package kv.member.call.traffic;
