package kv.simulation.cluster;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.service.KvService;
import kv.simulation.plant.PlantedBug;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Prefix quotas in simulated clusters.
@Tag("seeds")
class QuotaSimulationTest {
    private static final int WRITERS_PER_MEMBER = 8;
    private static final int LIMIT_KEYS = 100;

    private SteadyCluster steady;
    private int sentCount;
    private int admittedCount;
    private int refusedCount;

    @Test
    void aRecountAgreesWithEachMemberDuringFaults() {
        long checksAfterSnapshots = 0;
        long expiredLeases = 0;
        long runs = Math.max(3, Long.getLong("kvd.cluster.seeds", 0) / 10);
        for (long seed = 1; seed <= runs; seed++) {
            var simulation = new Simulation(seed, new Settings(3, 40, 2, seed % 2 == 0,
                    () -> PlantedBug.NONE, List.of(), false, false, false, 1));
            var recount = new QuotaRecount(simulation.cluster());
            expiredLeases += assertDoesNotThrow(() -> simulation.run(), "seed " + seed).expired();
            checksAfterSnapshots += recount.checksAfterSnapshots();
            for (Machine machine : simulation.members()) {
                assertFalse(machine.running().member().state().store().quotas().isCounting());
            }
        }
        assertTrue(checksAfterSnapshots > 0, "no member got a snapshot");
        assertTrue(expiredLeases > 0, "no lease has expired");
    }

    @Test
    void concurrentWritersOvershootByLessThanOneWriteEach() {
        startWithQuota(LIMIT_KEYS);
        int writers = WRITERS_PER_MEMBER * steady.cluster().up().size();
        for (Machine machine : steady.cluster().up()) {
            for (int i = 0; i < WRITERS_PER_MEMBER; i++) {
                writeUntilRefused(machine);
            }
        }
        steady.await("all writers are refused", () -> refusedCount == writers);

        assertTrue(admittedCount >= LIMIT_KEYS && admittedCount < LIMIT_KEYS + writers,
                admittedCount + " keys");
    }

    @Test
    void aMemberThatLagsDoesNotRefuseAWriteThatFits() {
        startWithQuota(0);
        Machine leader = steady.leader();
        Machine follower = steady.cluster().machines().get(leader.number() == 0 ? 1 : 0);
        steady.cluster().network().cut(leader.number(), follower.number(), true);
        define(1);

        writeUntilRefused(follower);
        steady.runFor(TimeUnit.MILLISECONDS.toNanos(50), () -> { });
        steady.cluster().network().heal();
        steady.await("a refusal", () -> refusedCount == 1);

        assertEquals(1, admittedCount);
    }

    private void startWithQuota(int keys) {
        steady = new SteadyCluster(1, PlantedBug.NONE, SteadyCluster.LARGE_SEGMENT_BYTES);
        define(keys);
        steady.runFor(TimeUnit.SECONDS.toNanos(1), () -> { });
    }

    private void define(int keys) {
        var done = new AtomicBoolean();
        put(steady.leader(), "_kvd/quotas/q/", "{\"keys\":" + keys + "}", () -> done.set(true));
        steady.await("the definition is written", done::get);
    }

    private void writeUntilRefused(Machine machine) {
        sentCount++;
        put(machine, "q/" + sentCount, "tenant " + sentCount, () -> {
            admittedCount++;
            writeUntilRefused(machine);
        });
    }

    private void put(Machine machine, String key, String value, Runnable onSuccess) {
        PutRequest request = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value)).build();
        new Caller(steady.cluster()).call(machine, (services, call, reply) ->
                services.find(KvService.class).orElseThrow().put(call, request, reply),
                new Caller.Outcome<PutResponse>(_ -> onSuccess.run(), this::onRefusal));
    }

    private void onRefusal(KvException refusal) {
        assertEquals(StatusCode.RESOURCE_EXHAUSTED, refusal.status(), refusal.getMessage());
        refusedCount++;
    }
}
