/// Keeps the stored data within the heap that every member has planned for it.
///
/// [DataGrowth] measures the data, says when compactions come first, and creates the other two.
/// [DataRoom] knows how much the data needs and which member has the least room, and warns.
/// [GrowthCheck] refuses proposals that do not fit, by the estimate of [HeapCost].
///
/// Not here: the count itself (kv.store), the reports of other members (kv.member.cluster.peer),
/// the quota of the disk and the alarm (kv.member.service).
package kv.member.storage.growth;
