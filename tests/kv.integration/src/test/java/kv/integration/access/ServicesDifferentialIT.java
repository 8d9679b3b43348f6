package kv.integration.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.harness.ProcessCluster;
import kv.harness.ServerProgram;
import kv.integration.wire.Differences;
import kv.integration.wire.RandomCalls;
import kv.integration.wire.Replay;
import kv.integration.wire.Saved;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sends the same random calls of all services to kvd and to etcd, over gRPC and the JSON gateway,
/// on behalf of users whose rights change. The responses must be equal. Versions before 3.7 check
/// fewer permissions, so this needs `-Dkvd.etcd=PATH` with an etcd 3.7.
///
/// `-Dkvd.members=3` sends each call to another of three members, `-Dkvd.episodes=N` selects the
/// number of runs, `-Dkvd.calls=N` the calls in each, and `-Dkvd.seed=N` repeats a run.
@Tag("long")
@Tag("newer-etcd")
class ServicesDifferentialIT {

    private static final int EPISODES = Integer.getInteger("kvd.episodes", 2);
    private static final int MEMBERS = Integer.getInteger("kvd.members", 1);
    private static final int CALLS = Integer.getInteger("kvd.calls", 1000);
    /// A difference may come from an earlier call, whose response has no revision.
    private static final int SHOWN = 5;
    /// Fields that are not compared: ids, and the size and the log positions of a member.
    private static final JsonObject MASKS = JsonParser.parseString("""
            {"volatile": ["header.cluster_id", "header.member_id", "header.raft_term", "TTL~5",
                "token", "members", "leader", "raftIndex", "raftTerm", "raftAppliedIndex",
                "dbSize", "dbSizeInUse", "dbSizeQuota"]}""").getAsJsonObject();

    @Test
    void respondsLikeEtcd(@TempDir Path directory) throws IOException, InterruptedException {
        assumeFalse(System.getProperty("kvd.etcd", "").isEmpty(), "needs -Dkvd.etcd=PATH");
        long seed = Long.getLong("kvd.seed", System.nanoTime());
        System.out.println("ServicesDifferentialIT: " + ServerProgram.etcd() + ", seed " + seed
                + ", " + EPISODES + " episodes of " + CALLS + " calls, members: " + MEMBERS);
        List<String> found = new ArrayList<>();
        for (int episode = 0; episode < EPISODES; episode++) {
            Path folder = directory.resolve("episode" + episode);
            try (Side theirs = Side.start(folder.resolve("etcd"), ServerProgram.etcd());
                    Side ours = Side.start(folder.resolve("kvd"), ServerProgram.KVD)) {
                play(new RandomCalls(seed + episode, MEMBERS > 1), theirs, ours)
                        .ifPresent(found::add);
            }
        }
        assertEquals(List.of(), found, "seed " + seed);
    }

    private static Optional<String> play(RandomCalls calls, Side theirs, Side ours)
            throws IOException, InterruptedException {
        Differences differences = Differences.of("random", MASKS, new Saved());
        List<String> earlier = new ArrayList<>();
        for (int n = 0; n < CALLS; n++) {
            JsonObject step = calls.next();
            JsonObject expected = theirs.run(n, step);
            JsonObject got = ours.run(n, step);
            JsonObject recorded = step.deepCopy();
            recorded.addProperty("n", n);
            expected.entrySet().forEach(part -> recorded.add(part.getKey(), part.getValue()));
            Optional<String> difference = differences.find(recorded, got);
            if (difference.isPresent()) {
                return difference.map(text -> text + "\ncall: " + step + "\nthe calls before it:\n"
                        + String.join("\n", earlier.reversed().stream().limit(SHOWN).toList()));
            }
            earlier.add(recorded.toString());
            calls.answered(step, expected);
        }
        return Optional.empty();
    }

    /// The members of one program.
    private record Side(ProcessCluster cluster, List<Replay> clients) implements AutoCloseable {

        private static final JsonObject READ = JsonParser.parseString("""
                {"rpc": "etcdserverpb.KV/Range", "req": {"key": "YQ=="}}""").getAsJsonObject();

        static Side start(Path folder, ServerProgram program) throws IOException {
            Files.createDirectories(folder);
            // With the gate, kvd has the hashes of past compactions too.
            Object gate = program.isKvd() ? "--feature-gates=CompactHashCheck=true" : List.of();
            ProcessCluster cluster = new ProcessCluster(folder, "--bcrypt-cost=4", gate)
                    .add(MEMBERS, program).start();
            Saved saved = new Saved();
            return new Side(cluster, cluster.members().stream()
                    .map(member -> new Replay(member.clientUrl(), saved)).toList());
        }

        /// With several members, a read makes the next one catch up first: etcd refuses tokens that
        /// a member does not know yet.
        JsonObject run(int n, JsonObject step) throws IOException, InterruptedException {
            Replay client = clients.get(n % clients.size());
            if (clients.size() > 1) {
                client.run(READ);
            }
            return client.run(step);
        }

        @Override
        public void close() {
            clients.forEach(Replay::close);
            cluster.close();
        }
    }
}
