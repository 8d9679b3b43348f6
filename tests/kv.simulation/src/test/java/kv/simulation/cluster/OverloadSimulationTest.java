package kv.simulation.cluster;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.service.CallContext;
import kv.api.service.KvService;
import kv.api.service.Reply;
import kv.api.service.Services;
import kv.simulation.plant.PlantedBug;
import kv.simulation.world.ImpatientCall;
import kv.simulation.world.Invariants;
import kv.simulation.world.NetworkConditions;
import kv.simulation.world.Timeline;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Simulated clusters with more writes than they can take. `-Dkvd.seed=N` runs only one seed, and
/// `-Dkvd.steady.seeds=N` the seeds 1 to N.
@Tag("seeds")
@Execution(ExecutionMode.CONCURRENT)
class OverloadSimulationTest {

    /// A fault between a client's transaction and the member's service.
    private interface TxnBug extends PlantedBug {

        void txn(KvService real, CallContext call, TxnRequest request, Reply<TxnResponse> reply);

        @Override
        @SuppressWarnings("unchecked") // the arguments are those of KvService.txn
        default Services services(Services real) {
            KvService kv = real.find(KvService.class).orElseThrow();
            return real.with(KvService.class, (KvService) Proxy.newProxyInstance(
                    KvService.class.getClassLoader(), new Class<?>[] {KvService.class},
                    (_, method, arguments) -> {
                        if (!method.getName().equals("txn")) {
                            return method.invoke(kv, arguments);
                        }
                        txn(kv, (CallContext) arguments[0], (TxnRequest) arguments[1],
                                (Reply<TxnResponse>) arguments[2]);
                        return null;
                    }));
        }
    }

    static LongStream seeds() {
        Long one = Long.getLong("kvd.seed");
        return one != null ? LongStream.of(one)
                : LongStream.rangeClosed(1, Long.getLong("kvd.steady.seeds", 2));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void anOverloadCostsOnlyTheExcess(long seed) {
        assertDoesNotThrow(() -> OverloadSimulation.run(seed, PlantedBug.NONE));
    }

    @Test
    @Tag("long")
    @Tag("planted")
    void detectsARefusalAfterTheLog() {
        assertViolates("a refused write is not applied", (kv, call, request, reply) ->
                kv.txn(call, request, new Reply<>() {
                    @Override
                    public void complete(TxnResponse response) {
                        if (!response.getSucceeded()
                                && response.getHeader().getRevision() % 16 == 0) {
                            fail(new KvException(ErrorCode.TOO_MANY_REQUESTS));
                        } else {
                            reply.complete(response);
                        }
                    }

                    @Override
                    public void fail(KvException refusal) {
                        reply.fail(refusal);
                    }
                }));
    }

    @Test
    @Tag("long")
    @Tag("planted")
    void detectsAMemberThatIgnoresDeadlines() {
        assertViolates("what starts is finished", (kv, call, request, reply) -> {
            var withoutDeadline = new ImpatientCall(call, Long.MAX_VALUE);
            call.onCancel(withoutDeadline::cancel);
            kv.txn(withoutDeadline, request, reply);
        });
    }

    private static void assertViolates(String rule, TxnBug bug) {
        String verdict = assertThrows(AssertionError.class, () -> OverloadSimulation.run(1, bug))
                .getMessage();
        assertTrue(verdict.startsWith(rule), verdict);
    }

    /// One run in which a member gets about three times as many costly writes as its slow disks
    /// allow. The clients have deadlines, and retry once after any failure.
    ///
    /// - No refused write is applied, and each acknowledged one is.
    /// - Most of what the cluster applies is acknowledged in time.
    /// - The small writes, compactions and leases of the [SteadyClient]s do not fail.
    /// - Soon after the load, no write fails any more.
    ///
    /// With every second seed, the leader loses power during the load.
    static final class OverloadSimulation {

        private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);
        private static final long LOAD_NS = 12_000 * MS;
        private static final long DEADLINE_NS = 2_000 * MS;
        /// A member learns the deadline late, so the client gives up before it.
        private static final long PATIENCE_MS = 1_850;
        private static final int COMPARED_KEY_COUNT = 128;
        /// So many comparisons take a quarter of the window for large writes. The first one fails
        /// at its first key, so the simulation need not visit the keys.
        private static final int COMPARISON_COUNT = 128;

        private final SteadyCluster steady;
        private final Timeline timeline;
        private final Invariants invariants;
        private final SplittableRandom random;
        private final Caller caller;
        private final Machine target;
        private final Set<String> acknowledged = new HashSet<>();
        private final Set<String> refused = new HashSet<>();
        private int attemptCount;
        private int failureCount;

        private OverloadSimulation(long seed, PlantedBug bug) {
            steady = new SteadyCluster(seed, bug, SteadyCluster.LARGE_SEGMENT_BYTES);
            timeline = steady.world().timeline();
            invariants = steady.world().invariants();
            random = steady.world().random().split();
            caller = new Caller(steady.cluster());
            steady.cluster().network().conditions(new NetworkConditions(0, 0, 1));
            target = steady.cluster().machines().stream()
                    .filter(machine -> seed % 2 == 1 || machine != steady.leader())
                    .findFirst().orElseThrow();
        }

        /// @throws AssertionError if a rule was violated
        static void run(long seed, PlantedBug bug) {
            var run = new OverloadSimulation(seed, bug);
            run.steady.runScenario(() -> run.overload(seed % 2 == 0));
        }

        private void overload(boolean leaderFails) {
            storeComparedKeys();
            long syncNs = random.nextLong(50, 150) * MS;
            steady.cluster().machines().forEach(one -> steady.disks().slowDown(one.id(), syncNs));
            Machine leader = steady.leader();
            if (leaderFails) {
                timeline.after(random.nextLong(LOAD_NS / 2), () -> leader.crash("loses power"));
            }
            // Four writes start in each round, which takes about two syncs.
            sendEvery(2 * syncNs / 12, LOAD_NS);
            steady.runFor(LOAD_NS + 3 * DEADLINE_NS, () -> { });
            int failedUnderLoad = failureCount;
            sendEvery(2 * syncNs, DEADLINE_NS);
            steady.runFor(2 * DEADLINE_NS, () -> { });
            judge(storedKeys());
            invariants.require(failureCount == failedUnderLoad, "the overload ends with the load",
                    () -> failureCount - failedUnderLoad + " later writes have failed");
        }

        private void storeComparedKeys() {
            TxnRequest.Builder fill = TxnRequest.newBuilder();
            for (int key = 0; key < COMPARED_KEY_COUNT; key++) {
                ByteString name = text("compared/" + key);
                fill.addSuccessBuilder().getRequestPutBuilder().setKey(name).setValue(name);
            }
            send(fill.build(), "compared/0", false);
            steady.await("the compared keys are stored", () -> acknowledged.remove("compared/0"));
        }

        private void sendEvery(long intervalNs, long periodNs) {
            for (long atNs = 0; atNs < periodNs; atNs += intervalNs) {
                timeline.after(atNs, () -> attempt(true));
            }
        }

        private void attempt(boolean retries) {
            String key = "written/" + attemptCount++;
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            for (int i = 0; i < COMPARISON_COUNT; i++) {
                txn.addCompare(Compare.newBuilder().setKey(text("c")).setRangeEnd(text("d")));
            }
            txn.addFailureBuilder().getRequestPutBuilder().setKey(text(key)).setValue(text(key));
            send(txn.build(), key, retries);
        }

        private void send(TxnRequest txn, String key, boolean retries) {
            long deadlineNs = target.nowNs() + DEADLINE_NS;
            boolean[] waits = {true};
            Runnable fail = () -> {
                if (waits[0]) {
                    waits[0] = false;
                    failureCount++;
                    if (retries) {
                        attempt(false);
                    }
                }
            };
            caller.call(target, (services, patient, reply) -> {
                var call = new ImpatientCall(patient, deadlineNs);
                target.after(PATIENCE_MS, call::cancel);
                services.find(KvService.class).orElseThrow().txn(call, txn, reply);
            }, new Caller.Outcome<>((TxnResponse response) -> {
                if (waits[0]) {
                    waits[0] = false;
                    acknowledged.add(key);
                }
            }, refusal -> {
                if (refusal.code().filter(ErrorCode.TOO_MANY_REQUESTS::equals).isPresent()) {
                    refused.add(key);
                }
                fail.run();
            }));
            target.after(PATIENCE_MS, fail);
        }

        private Set<String> storedKeys() {
            var all = RangeRequest.newBuilder()
                    .setKey(text("written/")).setRangeEnd(text("written0"));
            return target.running().member().state().store().view().range(all.build()).toBuilder()
                    .getKvsList().stream().map(pair -> pair.getKey().toStringUtf8())
                    .collect(Collectors.toSet());
        }

        private void judge(Set<String> stored) {
            invariants.require(refused.stream().noneMatch(stored::contains),
                    "a refused write is not applied",
                    () -> "applied: " + refused.stream().filter(stored::contains).toList());
            invariants.require(stored.containsAll(acknowledged), "an acknowledged write is applied",
                    () -> stored.size() + " of " + acknowledged.size() + " writes are stored");
            invariants.require(acknowledged.size() >= 0.8 * stored.size(),
                    "what starts is finished",
                    () -> acknowledged.size() + " of " + stored.size() + " writes were in time");
            invariants.require(refused.size() > stored.size(), "the excess is refused",
                    () -> refused.size() + " of " + attemptCount + " writes were refused");
        }

        private static ByteString text(String text) {
            return ByteString.copyFromUtf8(text);
        }
    }
}
