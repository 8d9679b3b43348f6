/// The one plan for the memory of a member.
///
/// [MemoryPlan] divides the memory into the shares that [MemoryShare] lists. [MemberMemory] adds a
/// budget for each share, and is handed to the parts of the member. No other class derives a size
/// from the heap or from the number of processors.
///
/// The plan is immutable and is passed to constructors; nothing is static. Protocols get the
/// budgets for requests and responses (`kv.api.spi.memory`), and an engine its `StorageOptions`.
///
/// A member has one event loop for each processor, but at most one for each 128 MB. For a small
/// memory, `bin/kvd` also limits Java's compiler threads and the malloc arenas, unless
/// `KVD_JVM_OPTS` or `MALLOC_ARENA_MAX` set them, and below 512 MB the memory for compiling one
/// method.
package kv.store.memory;
