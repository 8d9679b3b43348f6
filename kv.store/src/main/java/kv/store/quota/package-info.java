/// Prefix quotas: their definitions, the usage of each prefix, and the growth by a write.
///
/// Read [QuotaCounter] first. It publishes a [QuotaTable], which [DefinitionReader] builds from
/// ordinary keys, and keeps a [PrefixUsage] for each quota. [WriteGrowth] tells what a request
/// would add.
///
/// All of this is derived from the key index, which has the size of each row. Nothing is stored, no
/// value but a definition is read, and no result of a log entry depends on a quota.
///
/// Not here: the refusal of writes, which a member decides before it proposes them.
package kv.store.quota;
