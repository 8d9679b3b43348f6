package kv.integration.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import kv.harness.Await;
import kv.integration.access.AccessModel.Proof;
import kv.integration.access.JudgedCall.Kind;
import kv.integration.access.ModelClients.Client;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Changes users, roles, passwords and revocation lists at random, while clients read, watch and
/// wait for locks at every entrance. No response may carry a write from after its reader has lost
/// the right, no watcher may miss an event, and a call ends only if its access has changed.
///
/// Even seeds use signed tokens, and every third seed has three members. `-Dkvd.seed=N` runs one.
@Tag("long")
class AccessModelIT {

    private static final int SEEDS = 6;
    private static final int ROUNDS = 40;
    private static final int ROUNDS_PER_REVOCATION = 20;
    private static final int OPEN_CALLS = 24;
    private static final int READS_PER_CHANGE = 3;

    private final AccessModel model = new AccessModel();
    private final List<JudgedCall> calls = new ArrayList<>();
    /// The clients that have waited for locks, whose logins age.
    private final List<Client> readers = new ArrayList<>();
    private final Set<Kind> served = EnumSet.noneOf(Kind.class);
    private Random random;
    private ModelCluster cluster;
    private ModelAdministrator root;
    private ModelClients clients;

    static IntStream seeds() {
        Integer seed = Integer.getInteger("kvd.seed");
        return seed == null ? IntStream.rangeClosed(1, SEEDS) : IntStream.of(seed);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void accessEndsWhenItIsWithdrawn(int seed, @TempDir Path folder) throws Exception {
        random = new Random(seed);
        try (var started = new ModelCluster(folder, seed % 3 == 0 ? 3 : 1, seed % 2 == 0)) {
            cluster = started;
            Map<String, JsonTransport> entrances = cluster.start();
            root = new ModelAdministrator(model, cluster);
            clients = new ModelClients(model, cluster, root, random, entrances);
            for (int round = 1; round <= ROUNDS; round++) {
                runRound(round);
            }
            assertEquals("", cluster.errors());
        }
        assertEquals(EnumSet.complementOf(EnumSet.of(Kind.LOCK)), served);
    }

    private void runRound(int round) throws Exception {
        root.count("none");
        while (calls.size() < OPEN_CALLS) {
            calls.add(clients.follow());
        }
        String lockHolder = waitForLock(round);
        if (round % ROUNDS_PER_REVOCATION == 0) {
            revokeCertificate();
        }
        for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
            beginReads();
            root.changeAccess(random);
            root.writeAll();
        }
        root.delete(lockHolder);
        for (JudgedCall call : List.copyOf(calls)) {
            if (call.judge() > 0) {
                served.add(call.kind());
            }
            if (call.hasEnded() || random.nextInt(OPEN_CALLS) == 0) {
                call.cancel();
                calls.remove(call);
            }
        }
    }

    /// Lets a client wait for a lock, and returns the key of the lock's holder.
    private String waitForLock(int round) throws Exception {
        Client client = clients.newClient();
        readers.add(client);
        String name = client.reader().topic() + "-lock-" + round;
        root.put(name + "/0", "");
        JudgedCall call = clients.lock(client, name);
        calls.add(call);
        Await.until("the client waits", () -> call.hasEnded() || root.count(name + "/") == 2);
        return name + "/0";
    }

    private void beginReads() {
        for (int read = 0; read < READS_PER_CHANGE; read++) {
            int age = random.nextInt(Math.min(readers.size(), 8));
            calls.add(clients.read(readers.get(readers.size() - 1 - age)));
        }
    }

    /// A member notices a new list within seconds. The right ends with the certificate's watch.
    private void revokeCertificate() throws Exception {
        JudgedCall watch;
        do {
            Client client = clients.newClient();
            watch = clients.watch(client);
            watch.awaitFirstResponse();
            calls.add(watch);
            if (watch.hasEnded()) {
                root.changeAccess(random);
                root.writeAll();
                root.count("none");
            }
        } while (watch.hasEnded() || watch.reader().proof() != Proof.CERTIFICATE);
        String name = watch.reader().secret();
        model.add(state -> state.withRevoked(name));
        cluster.revoke(name);
        assertTrue(watch.awaitEnd().contains("UNAVAILABLE"), watch::toString);
    }
}
