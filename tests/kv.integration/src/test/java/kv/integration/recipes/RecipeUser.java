package kv.integration.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.Client;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import kv.junit.ClientLink;
import kv.recipes.Cache;
import kv.recipes.Election;
import kv.recipes.Hold;
import kv.recipes.HoldLostException;
import kv.recipes.Lock;
import kv.recipes.Registration;
import kv.recipes.UnknownOutcomeException;
import kv.recipes.Update;

/// One client that uses all recipes in several threads, and tells the judge what it sees.
final class RecipeUser implements AutoCloseable {

    static final List<String> LOCKS = List.of("lock1", "lock2");
    static final String ELECTION = "vote";
    static final String WORKERS = "workers/";

    private static final Duration TTL = Duration.ofSeconds(2);

    final ClientLink link;
    private final String name;
    private final RecipeJudge judge;
    private final Client client;
    private final Cache cache;
    private final Registration registration;
    private final Election election;
    /// The cache as its listener knows it.
    private final Map<String, String> heard = new ConcurrentHashMap<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean isWorking = true;

    private interface Work {
        void run(Random random) throws Exception;
    }

    RecipeUser(String name, List<URI> urls, RecipeJudge judge, Random random) throws Exception {
        this.name = name;
        this.judge = judge;
        link = ClientLink.to(urls);
        client = Client.builder().endpoints(link.clientUrls()).build();
        cache = Cache.open(client, RecipeJudge.CACHED, Duration.ofMinutes(1));
        cache.listen(changes -> changes.forEach(change -> heard.compute(
                change.key().toString(UTF_8), (_, _) -> change.after()
                        .map(entry -> entry.getValue().toString(UTF_8)).orElse(null))));
        registration = Registration.open(client, WORKERS + name, name, TTL);
        election = Election.stand(client, ELECTION, name, TTL,
                hold -> write(ELECTION, hold, Integer.MAX_VALUE));
        for (String lockName : LOCKS) {
            var lock = new Lock(client, lockName, TTL);
            start(random, own -> takeLock(lockName, lock, own));
            start(random, own -> takeLock(lockName, lock, own));
        }
        start(random, this::update);
        start(random, _ -> {
            Cache.View view = cache.view();
            judge.onView(view.revision(), valuesOf(view));
        });
    }

    private void start(Random seeds, Work work) {
        var random = new Random(seeds.nextLong());
        threads.add(Thread.ofVirtual().start(() -> {
            while (isWorking) {
                try {
                    work.run(random);
                } catch (TimeoutException | HoldLostException | UnknownOutcomeException _) {
                    // The faults cause these.
                } catch (Exception e) {
                    judge.add("failure: " + e);
                }
                pause(random.nextInt(60));
            }
        }));
    }

    private static void pause(long millis) {
        LockSupport.parkNanos(Duration.ofMillis(millis).toNanos());
    }

    private void takeLock(String lockName, Lock lock, Random random) throws Exception {
        try (Hold hold = lock.acquire(Duration.ofMillis(1L << random.nextInt(13)))) {
            write(lockName, hold, 1 + random.nextInt(3));
        }
    }

    private void write(String held, Hold hold, int count) throws Exception {
        long fromNs = System.nanoTime();
        long toNs = fromNs;
        try {
            for (int done = 0; done < count && isWorking; done++) {
                long nowNs = System.nanoTime();
                if (!hold.isHeld()) {
                    return;
                }
                toNs = nowNs;
                try {
                    hold.put(RecipeJudge.DATA + held, hold.key() + " " + hold.token());
                } catch (UnknownOutcomeException _) {
                    // The holder goes on, as long as it believes that it is one.
                }
                pause(20);
            }
        } finally {
            if (toNs != fromNs) {
                judge.onTenure(
                        new RecipeJudge.Tenure(held, hold.token(), hold.leaseId(), fromNs, toNs));
            }
        }
    }

    private void update(Random random) throws Exception {
        String update = name + "-" + random.nextLong();
        try {
            Update.text(client, RecipeJudge.COUNTER, Duration.ofSeconds(8),
                    old -> Long.parseLong(old.orElse("0").split(" ")[0]) + 1 + " " + update);
            judge.onUpdate(update, true);
        } catch (TimeoutException _) {
            judge.onUpdate(update, false);
        }
    }

    private static Map<String, String> valuesOf(Cache.View view) {
        Map<String, String> values = new TreeMap<>();
        view.entries().forEach(
                (key, entry) -> values.put(key.toString(UTF_8), entry.getValue().toString(UTF_8)));
        return values;
    }

    /// The lease with which this user leads, if it does.
    Optional<Long> leaderLease() {
        return election.leadership().map(Hold::leaseId);
    }

    boolean hasCached(Map<String, String> values) {
        return valuesOf(cache.view()).equals(values) && heard.equals(values);
    }

    /// Ends the threads. The recipes stay open, and would go on renewing a stranded key.
    void stopWork() throws InterruptedException {
        isWorking = false;
        for (Thread thread : threads) {
            thread.join();
        }
    }

    @Override
    public void close() {
        isWorking = false;
        link.heal();
        try (link; client; cache; registration) {
            election.close();
        }
    }
}
