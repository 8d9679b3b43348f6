package kv.integration.recipes;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import kv.harness.Await;
import kv.junit.KvdCluster;

/// Runs three [RecipeUser]s through faults that a seed chooses, and returns the findings. Each
/// round has each fault once. Real processes are also restored to a snapshot after the first round.
final class RecipeDrill {

    private static final int USERS = 3;

    private final Servers servers;
    private final Plan plan;
    private final Random random;
    private final RecipeJudge judge = new RecipeJudge();
    private final List<RecipeUser> users = new ArrayList<>();
    private final Operator operator;

    private enum Fault {
        KILL_LEADER, CUT_AND_COMPACT, BRIEF_CUTS, STALL, STALL_ONE_MEMBER, STALL_AND_REVOKE
    }

    /// @param faultMs the longest time of a fault; the shortest is half of it
    /// @param patience how long the recipes get to recover in the end
    record Plan(long seed, int rounds, int faultMs, Duration patience) {
    }

    RecipeDrill(Servers servers, Plan plan) {
        this.servers = servers;
        this.plan = plan;
        random = new Random(plan.seed());
        operator = new Operator(servers.urls(), judge);
    }

    /// Runs one round on embedded members. Its signature has only types of the JDK, for
    /// [PlantedRecipeBugsIT].
    static List<String> runEmbedded(long seed, int faultMs, Duration patience) throws Exception {
        try (KvdCluster cluster = KvdCluster.builder().members(3).rocksDb().build().start()) {
            return new RecipeDrill(new Servers.Embedded(cluster),
                    new Plan(seed, 1, faultMs, patience)).run();
        }
    }

    List<String> run() throws Exception {
        try (operator) {
            operator.startHistory();
            for (int i = 1; i <= USERS; i++) {
                users.add(new RecipeUser("user" + i, servers.urls(), judge, random));
            }
            if (servers instanceof Servers.Processes processes) {
                awaitProgress();
                processes.saveSnapshot();
                runRound();
                restore(processes);
            }
            for (int round = 0; round < plan.rounds(); round++) {
                runRound();
            }
            awaitProgress();
            awaitRest();
            System.out.println(plan + ": " + judge);
            return judge.verdict();
        } finally {
            users.forEach(RecipeUser::close);
        }
    }

    private void runRound() throws IOException {
        List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
        Collections.shuffle(faults, random);
        for (Fault fault : faults) {
            Await.pause(plan.faultMs() / 3);
            begin(fault);
            operator.changeSettings();
            Await.pause(random.nextInt(plan.faultMs() / 2, plan.faultMs()));
            if (fault == Fault.CUT_AND_COMPACT) {
                operator.compact();
            }
            users.forEach(user -> user.link.heal());
        }
    }

    /// A fault of the whole link mostly hits the leader, which always has something to lose.
    private void begin(Fault fault) throws IOException {
        RecipeUser anyone = users.get(random.nextInt(USERS));
        boolean aims = random.nextInt(4) > 0;
        RecipeUser victim = users.stream().filter(user -> aims && user.leaderLease().isPresent())
                .findFirst().orElse(anyone);
        switch (fault) {
            case KILL_LEADER -> servers.killLeader();
            case CUT_AND_COMPACT -> victim.link.cut();
            case BRIEF_CUTS -> cutBriefly();
            case STALL -> victim.link.stall();
            case STALL_ONE_MEMBER -> {
                int member = random.nextInt(servers.urls().size());
                users.forEach(user -> user.link.stall(servers.urls().get(member)));
            }
            case STALL_AND_REVOKE -> {
                Optional<Long> lease = victim.leaderLease();
                victim.link.stall();
                if (lease.isPresent()) {
                    operator.revoke(lease.get());
                }
            }
        }
    }

    /// Loses requests and answers that are under way.
    private void cutBriefly() {
        for (int i = 0; i < plan.faultMs() / 100; i++) {
            for (RecipeUser user : users) {
                user.link.cut();
                user.link.heal();
            }
            Await.pause(100);
        }
    }

    /// The users run on. Their links are cut only so that the judge misses no event.
    private void restore(Servers.Processes processes) throws IOException {
        users.forEach(user -> user.link.cut());
        operator.readHistory();
        processes.restore(Servers.Processes.BUMP);
        operator.startHistory();
        users.forEach(user -> user.link.heal());
        awaitProgress();
    }

    private void awaitProgress() throws IOException {
        operator.readHistory();
        Map<String, Integer> before = judge.writes();
        awaitNone(() -> {
            List<String> names = new ArrayList<>(RecipeUser.LOCKS);
            names.add(RecipeUser.ELECTION);
            Map<String, Integer> now = judge.writes();
            return names.stream()
                    .filter(name -> now.getOrDefault(name, 0) <= before.getOrDefault(name, 0))
                    .map(name -> "no progress: " + name).toList();
        });
    }

    private void awaitRest() throws IOException, InterruptedException {
        for (RecipeUser user : users) {
            user.stopWork();
        }
        awaitNone(() -> {
            List<String> wrong = new ArrayList<>();
            RecipeUser.LOCKS.forEach(lock -> judge.valuesUnder(lock + "/").keySet()
                    .forEach(key -> wrong.add("stranded key: " + key)));
            for (String prefix : List.of(RecipeUser.ELECTION + "/", RecipeUser.WORKERS)) {
                List<String> names = judge.valuesUnder(prefix).values().stream().sorted().toList();
                if (!names.equals(List.of("user1", "user2", "user3"))) {
                    wrong.add("not one key for each user: " + prefix + " has " + names);
                }
            }
            if (users.stream().filter(user -> user.leaderLease().isPresent()).count() != 1) {
                wrong.add("not one leader");
            }
            Map<String, String> values = judge.valuesUnder(RecipeJudge.CACHED);
            if (!users.stream().allMatch(user -> user.hasCached(values))) {
                wrong.add("cache stays wrong");
            }
            return wrong;
        });
    }

    private void awaitNone(Supplier<List<String>> check) throws IOException {
        long endNs = System.nanoTime() + plan.patience().toNanos();
        List<String> wrong;
        do {
            Await.pause(100);
            operator.readHistory();
            wrong = check.get();
        } while (!wrong.isEmpty() && System.nanoTime() - endNs < 0);
        wrong.forEach(judge::add);
    }
}
