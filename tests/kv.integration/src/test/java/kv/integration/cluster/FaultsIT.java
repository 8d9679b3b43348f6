package kv.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import kv.harness.Await;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Injects one fault after another into three members from the image, while clients write, read and
/// watch on all of them. After each fault, all members must agree and have the same data. At the
/// end, the responses must be linearizable, and every watcher must have received all events once
/// and in order. `-Dkvd.rounds=N` sets the number of faults, `-Dkvd.seed=N` repeats the random
/// choices, and `-Dkvd.faults=KILL,…` selects the kinds.
@Timeout(1_800)
@Tag("faults")
class FaultsIT {

    private static final int ROUNDS = Integer.getInteger("kvd.rounds", 2);
    private static final int ANSWERS = 150;
    private static final int LONGEST_MS = 2_500;
    private static final double NS_PER_SECOND = 1e9;

    @Test
    void clusterRecoversWithoutDataLoss(@TempDir Path directory) throws IOException {
        long seed = Long.getLong("kvd.seed", System.nanoTime());
        System.out.println("FaultsIT: seed " + seed);
        SplittableRandom random = new SplittableRandom(seed);
        List<Fault> faults = faults(random).stream().filter(Fault::isPossible).toList();
        assumeFalse(faults.isEmpty(), "the selected faults need strace or user namespaces");
        System.out.println("FaultsIT: possible on this machine: " + faults);
        try (FaultyCluster cluster = new FaultyCluster(directory, random.split());
                ConcurrentClients clients =
                        new ConcurrentClients(cluster.all.members(), random.split())) {
            runAll(faults, cluster, clients);
            List<String> contradictions = clients.violations(cluster.all.member(1));
            System.out.println("FaultsIT: " + clients + " in " + ROUNDS + " rounds");
            assertEquals(List.of(), contradictions, "seed " + seed);
        }
    }

    /// All selected faults, in random order.
    private static List<Fault> faults(SplittableRandom random) {
        String names = System.getProperty("kvd.faults", "");
        if (!names.isEmpty()) {
            return Arrays.stream(names.split(",")).map(Fault::valueOf).toList();
        }
        List<Fault> left = new ArrayList<>(List.of(Fault.values()));
        List<Fault> order = new ArrayList<>();
        while (!left.isEmpty()) {
            order.add(left.remove(random.nextInt(left.size())));
        }
        return order;
    }

    private static void runAll(List<Fault> faults, FaultyCluster cluster, ConcurrentClients clients)
            throws IOException {
        clients.begin();
        clients.awaitAnswers(ANSWERS);
        for (int round = 0; round < ROUNDS; round++) {
            Fault fault = faults.get(round % faults.size());
            try {
                run(fault, cluster, clients);
            } catch (IOException | RuntimeException | AssertionError failed) {
                System.out.println(cluster.all.logs());
                throw new AssertionError("round " + round + ", " + fault, failed);
            }
            clients.watchOn(cluster.random.nextInt(cluster.all.members().size()));
        }
    }

    private static void run(Fault fault, FaultyCluster cluster, ConcurrentClients clients)
            throws IOException {
        long startNs = System.nanoTime();
        Fault.Recovery recovery = fault.inject(cluster);
        if (fault.keepsMajority()) {
            clients.awaitAnswers(ANSWERS);
        }
        Await.pause(cluster.random.nextInt(LONGEST_MS));
        long endNs = System.nanoTime();
        recovery.apply();
        cluster.all.awaitLeader();
        clients.awaitAnswers(ANSWERS);
        cluster.all.requireEqualData("after " + fault);
        System.out.printf("FaultsIT: %s for %.1f s, agreed again after %.1f s, leader %s%n", fault,
                (endNs - startNs) / NS_PER_SECOND, (System.nanoTime() - endNs) / NS_PER_SECOND,
                cluster.all.members().stream().filter(ProcessMember::isLeader)
                        .map(ProcessMember::name).findFirst().orElse("none"));
    }
}
