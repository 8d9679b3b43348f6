package kv.races.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import kv.api.spi.memory.MemoryBudget;
import kv.races.fray.PlantedBug;
import kv.races.fray.Scenario;

/// Clients wait for memory that has room for only one of them, while another consumer releases its
/// bytes and a client leaves. Each waiting client gets its turn, and no bytes stay counted.
@Scenario(schedules = 1500)
@PlantedBug(name = "grants before it releases", in = "kv.api.spi.memory.MemoryBudget",
        replace = "heldBytes.addAndGet(-bytes); grantWaiting();",
        with = "grantWaiting(); heldBytes.addAndGet(-bytes);")
@PlantedBug(name = "misses a release before the wait", in = "kv.api.spi.memory.MemoryBudget",
        replace = "waitingCount++; } grantWaiting();", with = "waitingCount++; }")
public final class MemoryBudgetScenario implements Runnable {

    private static final long LIMIT_BYTES = 1 << 20;
    private static final long WANTED_BYTES = LIMIT_BYTES * 2 / 3;

    private final MemoryBudget budget = new MemoryBudget(LIMIT_BYTES);

    @Override
    public void run() {
        assertTrue(budget.tryTake(WANTED_BYTES));

        Threads.concurrently(() -> budget.release(WANTED_BYTES),
                () -> reserve("first"), () -> reserve("second"), this::leaveWhileWaiting);

        assertEquals(0, budget.usedBytes());
        assertEquals(0, budget.waiting());
    }

    private void reserve(String client) {
        try (MemoryBudget.Reservation reservation = budget.reservation(client)) {
            if (!reservation.tryGrow(WANTED_BYTES)) {
                var granted = new CompletableFuture<Void>();
                reservation.await(WANTED_BYTES, Runnable::run, () -> granted.complete(null));
                granted.join();
            }
            assertEquals(WANTED_BYTES, budget.usedBytes());
        }
    }

    private void leaveWhileWaiting() {
        try (MemoryBudget.Reservation reservation = budget.reservation("leaving")) {
            reservation.await(WANTED_BYTES, Runnable::run, () -> { });
        }
    }
}
