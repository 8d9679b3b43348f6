package kv.api.spi.memory;

/// The memory for the calls of clients. All protocols and connections of a member share it.
///
/// @param requests for requests, from their first byte until their call ends
/// @param responses for responses, until the client has received them
public record ClientMemory(MemoryBudget requests, MemoryBudget responses) {

    private static final long SMALL_BYTES = 64L << 20;

    /// Creates budgets of 64 MiB each, for a protocol that runs without a member's plan.
    public static ClientMemory small() {
        return new ClientMemory(new MemoryBudget(SMALL_BYTES), new MemoryBudget(SMALL_BYTES));
    }
}
