/// The one plan for the memory of a member.
///
/// [MemoryPlan] divides the memory into the shares that [Share] lists. [MemberMemory] adds a budget
/// for each share, and is handed to the parts of the member. No other class derives a size from the
/// heap or from the number of processors.
///
/// The plan is immutable and is passed to constructors; nothing is static. Protocols get the
/// budgets for requests and responses (`kv.api.spi.memory`), and an engine its `StorageOptions`.
package kv.store.memory;
