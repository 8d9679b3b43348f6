package kv.races.scenario;

import static org.junit.jupiter.api.Assertions.assertTrue;

import kv.races.fray.PlantedBug;
import kv.races.fray.Scenario;
import kv.store.range.Pins;

/// Two readers pin old revisions while a compaction raises the floor. The compaction must not pass
/// a granted pin.
@Scenario(schedules = 2000)
@PlantedBug(name = "reads the floor before it pins", in = "kv.store.range.Pins",
        replace = "add(held, revision); if (floor > revision) {",
        with = "long seen = floor; add(held, revision); if (seen > revision) {")
@PlantedBug(name = "reads the pins before it raises the floor", in = "kv.store.range.Pins",
        replace = "setFloor(revision); if (anyBelow(held, revision)) {",
        with = "boolean pinned = anyBelow(held, revision); setFloor(revision); if (pinned) {")
public final class PinsScenario implements Runnable {

    private static final long COMPACTED = 5;

    private final Pins pins = new Pins(1);

    @Override
    public void run() {
        Threads.concurrently(() -> read(2), () -> read(3), () -> pins.raise(COMPACTED));

        assertTrue(pins.unused(), "a pin is left");
        assertTrue(pins.raise(COMPACTED));
    }

    private void read(long revision) {
        if (pins.pin(revision)) {
            assertTrue(pins.removedBelow() <= revision, "a compaction has passed a pin");
            pins.unpin(revision);
        }
    }
}
