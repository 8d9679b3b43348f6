package kv.simulation.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import kv.api.pb.etcdserverpb.AuthDisableRequest;
import kv.api.pb.etcdserverpb.AuthDisableResponse;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberAddResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.service.AuthService;
import kv.api.service.ClusterService;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.simulation.plant.PlantedBug;
import kv.simulation.world.NetworkConditions;
import kv.simulation.world.SimulatedNetwork;
import kv.simulation.world.World;
import kv.store.auth.AuthState;
import kv.store.password.Bcrypt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Founders with `--root-password-file`, each with another password.
class InitialAuthTest {

    private static final int STAGES = 5;
    private static final int CRASHES = 4 * STAGES;
    private static final ByteString KEY = ByteString.copyFromUtf8("k");
    private static final Caller.Asking<PutResponse> PUT = (services, call, reply) ->
            services.find(KvService.class).orElseThrow()
                    .put(call, PutRequest.newBuilder().setKey(KEY).build(), reply);
    private static final Caller.Asking<AuthDisableResponse> DISABLE = (services, call, reply) ->
            services.find(AuthService.class).orElseThrow()
                    .authDisable(call, AuthDisableRequest.getDefaultInstance(), reply);

    @TempDir
    private Path folder;
    private World world;
    private Cluster cluster;
    private List<Machine> founders;
    private int refusalCount;

    static IntStream seeds() {
        return IntStream.range(0, 2 * CRASHES);
    }

    /// At each stage, the power fails for a sole founder, the leader, a follower, or all three.
    /// The second half of the seeds begins from a snapshot without users.
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void noCrashLetsAClientInWithoutAPassword(int seed) throws IOException {
        int victims = seed % CRASHES / STAGES;
        provision(seed, victims == 0 ? 1 : 3, seed >= CRASHES);
        givePasswords(founders);
        founders.forEach(Machine::start);
        final long revision = revision(founders.getFirst());
        keepWriting(new Caller(cluster, ""));
        await(() -> founders.stream().anyMatch(
                one -> SteadyCluster.isLeader(one) && stage(one) == seed % STAGES));
        List<Machine> crashed = switch (victims) {
            case 1 -> List.of(leader());
            case 2 -> List.of(follower());
            default -> founders;
        };
        crashed.forEach(one -> one.crash("loses power"));
        runFor(world.random().nextInt(4));
        crashed.forEach(Machine::start);
        awaitReady();
        int before = refusalCount;
        await(() -> refusalCount > before + 10);

        byte[] hash = users(leader()).account("root").orElseThrow().passwordHash().toByteArray();
        assertEquals(1, founders.stream().filter(one ->
                Bcrypt.matches(password(one).getBytes(StandardCharsets.UTF_8), hash)).count());
        // A restore may have bumped the revision, and compacted there.
        long bumped = leader().running().member().state().store().view().compactRevision();
        assertEquals(Math.max(revision, bumped), revision(leader()));
    }

    @Test
    void aQuorumOfFoundersServesAndTheLastOneFollows() throws IOException {
        provision(1, 3, false);
        givePasswords(founders);
        List<Machine> quorum = founders.subList(0, 2);
        quorum.forEach(Machine::start);
        keepWriting(new Caller(cluster, ""));
        await(() -> quorum.stream().allMatch(Machine::ready) && refusalCount > 10);
        founders.getLast().start();
        awaitReady();
        assertEquals(users(founders.getFirst()).account("root").orElseThrow().passwordHash(),
                users(founders.getLast()).account("root").orElseThrow().passwordHash());
    }

    /// Nothing of a follower can arrive late, because it proposes nothing.
    @Test
    void aFollowerWaitsForALeaderWithTheFlag() throws IOException {
        provision(1, 3, false);
        restartAll();
        Machine follower = follower();
        givePasswords(List.of(follower));
        follower.crash("gets the flag");
        follower.start();
        runFor(10);
        assertFalse(follower.ready());
        assertEquals(0, stage(leader()));

        givePasswords(founders);
        restartAll();
        assertTrue(users(follower).enabled());
    }

    @Test
    void aLeaderDoesNotRepeatASlowEntry() throws IOException {
        provision(1, 3, false);
        givePasswords(founders);
        founders.forEach(Machine::start);
        await(() -> founders.stream().allMatch(one -> stage(one) == 1));
        final long before = cluster.checkers().committedLog().lastIndex();
        founders.forEach(one -> one.stallDisk(TimeUnit.MILLISECONDS.toNanos(400)));
        awaitReady();
        runFor(1);
        // Three steps; the cluster's version and late publications may come between them.
        assertTrue(cluster.checkers().committedLog().lastIndex() - before <= 8);
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void authDisableOutlastsLateMessagesAndRestarts(long seed) throws IOException {
        provision(seed, 3, seed > 3);
        givePasswords(founders);
        cluster.network().conditions(
                new NetworkConditions(0, 300, TimeUnit.MILLISECONDS.toNanos(200)));
        founders.forEach(Machine::start);
        await(() -> founders.stream().anyMatch(one -> one.ready() && SteadyCluster.isLeader(one)));
        ask(DISABLE);
        runFor(2);
        restartAll();
        founders.forEach(one -> assertFalse(users(one).enabled()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"restored", "deleted key", "lease", "learner"})
    void aUsedClusterStaysOpenAndNeedsNoFile(String use) {
        provision(1, 1, use.equals("restored"));
        restartAll();
        switch (use) {
            case "deleted key" -> {
                ask(PUT);
                this.<DeleteRangeResponse>ask((services, call, reply) ->
                        services.find(KvService.class).orElseThrow().deleteRange(
                                call, DeleteRangeRequest.newBuilder().setKey(KEY).build(), reply));
            }
            case "lease" -> this.<LeaseGrantResponse>ask((services, call, reply) ->
                    services.find(LeaseService.class).orElseThrow().leaseGrant(
                            call, LeaseGrantRequest.newBuilder().setTTL(600).build(), reply));
            case "learner" -> this.<MemberAddResponse>ask((services, call, reply) ->
                    services.find(ClusterService.class).orElseThrow().memberAdd(call,
                            MemberAddRequest.newBuilder().setIsLearner(true)
                                    .addPeerURLs(SimulatedNetwork.url(1)).build(), reply));
            default -> { }
        }
        restartWithMissingFile();
        assertFalse(leader().running().ready().isCompletedExceptionally());
        assertEquals(0, stage(leader()));
    }

    @Test
    void aFounderThatHasMissedAllElectionsIsNotTakenForRestored() throws IOException {
        provision(1, 3, false);
        Machine late = founders.getLast();
        givePasswords(List.of(late));
        late.start();
        runFor(10);
        late.crash("stops before the others start");
        founders.subList(0, 2).forEach(Machine::start);
        await(() -> founders.stream().anyMatch(one -> one.ready() && SteadyCluster.isLeader(one)));
        ask(PUT);
        late.start();
        awaitReady();
        assertEquals(0, stage(late));
    }

    @Test
    void aNewClusterDoesNotServeWithoutItsFile() {
        provision(1, 1, false);
        restartAll();
        restartWithMissingFile();
        assertTrue(leader().running().ready().isCompletedExceptionally());
    }

    private void provision(long seed, int count, boolean restored) {
        world = World.of(seed);
        cluster = new Cluster(world, new Settings(
                count, 0, 1, restored, () -> PlantedBug.NONE, List.of(), false, false, false, 0));
        founders = cluster.machines().subList(0, count);
    }

    private void givePasswords(List<Machine> machines) throws IOException {
        for (Machine one : machines) {
            Path file = Files.writeString(folder.resolve("m" + one.number()), password(one) + "\n");
            cluster.addFlags(one, "--root-password-file=" + file, "--bcrypt-cost=4");
        }
    }

    private static String password(Machine machine) {
        return "secret of m" + machine.number();
    }

    private void restartWithMissingFile() {
        runFor(1); // two starts in one millisecond would have the same request ids
        cluster.addFlags(leader(), "--root-password-file=" + folder.resolve("missing"));
        restartAll();
    }

    private void restartAll() {
        cluster.up().forEach(one -> one.crash("restarts"));
        founders.forEach(Machine::start);
        awaitReady();
    }

    /// Tries each member whose client port would be open.
    private void keepWriting(Caller anonymous) {
        founders.stream().filter(Machine::ready).forEach(one -> {
            assertTrue(users(one).enabled(), "ready without authentication");
            anonymous.call(one, PUT, new Caller.Outcome<>(_ -> {
                throw new AssertionError("a write without a password has succeeded");
            }, _ -> refusalCount++));
        });
        world.timeline().after(TimeUnit.MILLISECONDS.toNanos(10), () -> keepWriting(anonymous));
    }

    private <M extends MessageLite> void ask(Caller.Asking<M> call) {
        List<M> responses = new ArrayList<>();
        new Caller(cluster).call(leader(), call, new Caller.Outcome<>(responses::add, refusal -> {
            throw refusal;
        }));
        await(() -> !responses.isEmpty());
    }

    private Machine leader() {
        return founders.stream().filter(SteadyCluster::isLeader).findFirst().orElseThrow();
    }

    private Machine follower() {
        return founders.get((leader().number() + 1) % founders.size());
    }

    private static long revision(Machine machine) {
        return machine.running().member().state().store().view().revision();
    }

    private static AuthState users(Machine machine) {
        return machine.running().member().state().store().view().users();
    }

    /// The number of steps that a member has applied.
    private static long stage(Machine machine) {
        return users(machine).revision() - (users(machine).enabled() ? 0 : 1);
    }

    private void awaitReady() {
        await(() -> founders.stream().allMatch(Machine::ready));
    }

    private void runFor(int seconds) {
        long endNs = world.timeline().elapsedNs() + TimeUnit.SECONDS.toNanos(seconds);
        await(() -> world.timeline().elapsedNs() >= endNs);
    }

    private void await(BooleanSupplier state) {
        long endNs = world.timeline().elapsedNs() + TimeUnit.MINUTES.toNanos(1);
        while (!state.getAsBoolean()) {
            assertTrue(world.timeline().elapsedNs() < endNs,
                    () -> "no progress\n" + String.join("\n", world.trace().tail()));
            world.timeline().step();
            world.invariants().rethrow();
        }
    }
}
