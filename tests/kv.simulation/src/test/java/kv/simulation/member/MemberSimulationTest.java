package kv.simulation.member;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.simulation.disk.PowerLoss;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Crashes one member repeatedly at random disk writes. `-Dkvd.seed=N` runs only one seed,
/// `-Dkvd.seeds=N` that number of seeds.
@Tag("seeds")
class MemberSimulationTest {

    private static final int LIVES = 6;
    private static final int TURNS = 400;
    private static final int MAX_TURNS = 5_000;

    static LongStream seeds() {
        Long one = Long.getLong("kvd.seed");
        return one != null ? LongStream.of(one)
                : LongStream.range(0, Long.getLong("kvd.seeds", 50));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void keepsWhatItAcknowledgedThroughCrashes(long seed) throws Exception {
        RandomGenerator random = new SplittableRandom(seed);
        SimulatedMember world = new SimulatedMember(random.nextLong());
        WriteChecker checker = new WriteChecker();
        Client client = new Client(random, checker, world::onEventLoop);
        LeaseHolder holder = new LeaseHolder(random, world::onEventLoop, world::nowNs);
        for (int life = 0; life < LIVES; life++) {
            boolean crashes = life < LIVES - 1;
            live(world, client, holder, checker, random, crashes);
        }
        int before = client.answered();
        client.call(service(world));
        settle(world, () -> client.answered() > before);
        // The longest lease may have a minute left, and a turn takes only some milliseconds of
        // simulated time.
        settle(world, 4 * MAX_TURNS,
                () -> world.member().state().store().lessor().count() == 0);
    }

    private static void live(SimulatedMember world, Client client, LeaseHolder holder,
            WriteChecker checker, RandomGenerator random, boolean crashes) throws Exception {
        if (crashes && random.nextInt(4) > 0) {
            world.crashAfter(random.nextLong(60));
        }
        try {
            world.start();
            settle(world, world::isReady);
            checker.inspects(world.member().state().store().view());
            holder.inspects(world.member().state().store().lessor());
            for (int turn = 0; turn < TURNS; turn++) {
                switch (random.nextInt(5)) {
                    case 0, 1 -> client.call(service(world));
                    case 2 -> holder.call(leases(world));
                    default -> { }
                }
                world.turn();
            }
        } catch (PowerLoss lost) {
            // Expected: the simulated machine has lost power.
        }
        if (crashes) {
            world.loseAndRestorePower();
        }
    }

    private static void settle(SimulatedMember world, BooleanSupplier done) {
        settle(world, MAX_TURNS, done);
    }

    private static void settle(SimulatedMember world, int patience, BooleanSupplier done) {
        for (int turn = 0; turn < patience && !done.getAsBoolean(); turn++) {
            world.turn();
        }
        assertTrue(done.getAsBoolean(), "the member makes no progress");
    }

    private static LeaseService leases(SimulatedMember world) {
        return world.services().find(LeaseService.class).orElseThrow();
    }

    private static KvService service(SimulatedMember world) {
        return world.services().find(KvService.class).orElseThrow();
    }
}
