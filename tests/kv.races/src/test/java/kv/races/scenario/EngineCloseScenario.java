package kv.races.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import kv.api.spi.storage.EngineGate;
import kv.races.fray.PlantedBug;
import kv.races.fray.Scenario;

/// Two threads close the gate of RocksDB or MapDB while others read. The engine's native objects
/// are freed once, and never under a reader.
@Scenario(schedules = 500)
@PlantedBug(name = "checks for the close before it enters", in = "kv.api.spi.storage.EngineGate",
        replace = "passage.lock(); if (closed) {",
        with = "boolean wasClosed = closed; passage.lock(); if (wasClosed) {")
public final class EngineCloseScenario implements Runnable {

    private final EngineGate gate = new EngineGate("test");
    private final AtomicInteger releaseCount = new AtomicInteger();

    @Override
    public void run() {
        Threads.concurrently(this::read, this::read, this::close, this::close);
    }

    private void read() {
        Lock passage;
        try {
            passage = gate.enter();
        } catch (IllegalStateException closed) {
            assertEquals(1, releaseCount.get(), "an open engine has refused a reader");
            return;
        }
        try {
            assertEquals(0, releaseCount.get(), "the engine was freed under a reader");
            gate.enter().unlock(); // as when the visitor of a scan gets a row
        } finally {
            passage.unlock();
        }
    }

    private void close() {
        gate.close(releaseCount::incrementAndGet);
        assertEquals(1, releaseCount.get());
    }
}
