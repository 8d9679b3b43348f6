package kv.api.spi.memory;

/// The memory budgets for client calls. All protocols and connections of a member share them.
///
/// A call may wait for `responses` while it holds memory of `requests`, never the other way round.
///
/// @param requests a protocol reserves a request here before it receives it, and releases it when
///     the response begins
/// @param unread the budget for bytes that clients send ahead while their requests wait for memory
/// @param responses a service reserves a response here before it reads it, and releases it in a
///     task on the call's loop after the reply. By then the protocol counts what it has not sent
public record ClientMemory(MemoryBudget requests, MemoryBudget unread, MemoryBudget responses) {

    private static final long SMALL_BYTES = 64L << 20;

    /// Creates budgets of 64 MiB each, for a protocol that runs without a member's plan.
    public static ClientMemory small() {
        return of(SMALL_BYTES);
    }

    /// Creates budgets that each have the same limit.
    public static ClientMemory of(long limitBytes) {
        return new ClientMemory(new MemoryBudget(limitBytes), new MemoryBudget(limitBytes),
                new MemoryBudget(limitBytes));
    }
}
