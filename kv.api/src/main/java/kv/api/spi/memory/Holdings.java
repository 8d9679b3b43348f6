package kv.api.spi.memory;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/// How much of a limited resource each client holds. Thread-safe.
///
/// A client must leave as much room free as it already holds, but at most a tenth of all room. So
/// a client that leaks stops at nine tenths, and the next such client gets half of the rest.
public final class Holdings {

    private static final int RESERVE_DIVISOR = 10;

    /// Has no entry for a client that holds nothing.
    private final Map<String, Long> amountsByHolder = new ConcurrentHashMap<>();
    private final AtomicLong total = new AtomicLong();
    private final Refusals refusals = new Refusals(this::largestHolder);

    /// Creates the holdings of a resource that nobody uses yet.
    public Holdings() {
    }

    /// What one client holds.
    public long amountOf(String holder) {
        return amountsByHolder.getOrDefault(holder, 0L);
    }

    /// The room that must still be free after this client has taken more.
    ///
    /// @param limit the used and the free room together
    public long roomToLeave(String holder, long limit) {
        return Math.min(amountOf(holder), limit / RESERVE_DIVISOR);
    }

    /// Whether a client may take more, if that would leave so much room free.
    ///
    /// @param limit the used and the free room together
    public boolean admits(String holder, long freeAfterwards, long limit) {
        return freeAfterwards >= roomToLeave(holder, limit);
    }

    /// Counts what a client has taken.
    ///
    /// @param holder names the client for an operator, such as `user shop`
    /// @param amount above 0
    public void add(String holder, long amount) {
        amountsByHolder.merge(holder, amount, Long::sum);
        total.addAndGet(amount);
    }

    /// Undoes an [#add].
    public void remove(String holder, long amount) {
        amountsByHolder.computeIfPresent(
                holder, (name, held) -> held == amount ? null : held - amount);
        total.addAndGet(-amount);
    }

    /// What all clients hold together.
    public long total() {
        return total.get();
    }

    /// The refusals for lack of this resource.
    public Refusals refusals() {
        return refusals;
    }

    private Optional<String> largestHolder() {
        return amountsByHolder.entrySet().stream().max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }
}
