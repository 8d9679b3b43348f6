/// Counts what clients ask of a member, by user, address and key prefix, in fixed memory. Read
/// [Traffic] first, and [HeavyHitters] for the error of the numbers.
package kv.member.call.traffic;
