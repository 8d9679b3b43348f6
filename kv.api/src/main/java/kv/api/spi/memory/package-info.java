/// The parts of a member's memory that plugins share with it.
///
/// A protocol or HTTP handler gets [ClientMemory] when it is created, and counts what it holds for
/// clients in its [MemoryBudget]s. A storage engine gets its sizes in `StorageOptions`.
package kv.api.spi.memory;
