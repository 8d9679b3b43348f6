/// The one plan for the memory of a member.
///
/// [MemoryPlan] divides the memory into the shares that [Share] lists. [MemberMemory] adds a budget
/// for each share, and is handed to the parts of the member. No other class derives a size from the
/// heap or from the number of processors.
package kv.store.memory;
