/// Keeps the stored data within the heap that every member has planned for it.
///
/// [DataGrowth] measures the data, decides when compactions come first, and creates the next two.
/// [DataCapacity] knows how much the data needs and which member has the least capacity, and warns.
/// [GrowthCheck] refuses proposals that do not fit, by the estimate of [HeapCost].
///
/// The index counts its bytes, and the store publishes the sum for all data. Members report their
/// limit and their count in `/version` on the peer port. All store the same data, so a proposer
/// compares its own count with the smallest limit, and growth between two reports needs no margin.
/// The result of an entry never depends on a member's memory.
///
/// A write may have been admitted only because its proposer had finished a compaction. So
/// compactions *hurry* from a member's start until it serves clients, and while its data needs more
/// than its share. An entry that adds data then waits until the compacted rows have left index and
/// engine, and the compaction makes no pauses and waits for no client.
///
/// A member that replays entries after its start, from its own log or the leader's, raises no alarm
/// for the writes of other members until it has finished these entries and their compactions.
///
/// Not here: the count itself (kv.store), the reports of other members (kv.member.cluster.peer),
/// the quota of the disk and the alarm (kv.member.service).
package kv.member.storage.growth;
