package kv.integration.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.harness.Await;
import kv.harness.Member;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Fills three members until they refuse more, and sends each method in its most expensive form,
/// alone and from a crowd. Then members are killed, lag behind and need a snapshot. Each call must
/// get its answer or a clear refusal, and each process must stay within nine tenths of its memory.
///
/// It prints a line for each step. The properties `kvd.memory.NAME` change the run:
///
/// - `limit`: the memory of a member in megabytes; `processors`: the number that Java reports.
/// - `wrapper`: a command that replaces itself with its arguments, for example after it has entered
///   a control group. In it, `{}` stands for the member's name.
/// - `seed`, `clients`, and `members`, which is 1 or 3.
/// - `methods`: a pattern that selects gRPC methods; `wide`: up to 16000, the length of the longest
///   random keys.
///
/// The defaults make a short round. The profile `long` selects all methods and 300 clients. Above
/// 512 MB, single steps take minutes and need `-Dkvd.patience=20`.
@Tag("long")
class MemoryIT {

    private static final long MEGABYTES = Long.getLong("kvd.memory.limit", 256);
    private static final int PROCESSORS = Integer.getInteger("kvd.memory.processors", 64);
    private static final int CLIENTS = Integer.getInteger("kvd.memory.clients", 10);
    private static final long SEED = Long.getLong("kvd.memory.seed", 1);
    private static final int MEMBERS = Integer.getInteger("kvd.memory.members", 3);
    private static final int WIDE_BYTES = Integer.getInteger("kvd.memory.wide", 16000);
    private static final Pattern METHODS =
            Pattern.compile(System.getProperty("kvd.memory.methods", "KV/(Put|Txn)"));
    private static final List<String> WRAPPER =
            Arrays.stream(System.getProperty("kvd.memory.wrapper", "").split(" "))
                    .filter(word -> !word.isEmpty()).toList();
    private static final int AUDIENCE = 10;
    /// More entries than the members keep for one that is down.
    private static final int MISSED_ENTRIES = 500;

    private final List<String> faults = new ArrayList<>();
    private SmallCluster cluster;
    private CostliestCalls calls;
    private Crowd crowd;
    private PeakMemory peak;
    private long stepNs = System.nanoTime();

    @Test
    void noCallAndNoEntryEndsAMember(@TempDir Path directory) throws IOException {
        try (var members = new SmallCluster(directory, MEMBERS, MEGABYTES, PROCESSORS, WRAPPER);
                var clients = new Crowd(members.first().clientUrl(), CLIENTS);
                var samples = new PeakMemory(members.members())) {
            cluster = members;
            calls = new CostliestCalls(members);
            crowd = clients;
            peak = samples;
            try {
                run();
            } finally {
                cluster.requireAlive();
            }
            System.out.printf("peak memory: %d of %d MiB, %d processors, seed %d%n",
                    peak.overallBytes() >> 20, MEGABYTES, PROCESSORS, SEED);
            assertEquals(List.of(), faults);
            assertTrue(peak.overallBytes() <= (MEGABYTES << 20) / 10 * 9, "peak memory");
        }
    }

    private void run() throws IOException {
        elect(cluster.members().get(Math.floorMod(SEED, Math.min(2, MEMBERS))));
        var filling = new Filling(cluster.first().rpc(), SEED, WIDE_BYTES, 4 * (MEGABYTES << 20));
        filling.prepare();
        cluster.addUsers();
        fill(filling, Filling.LARGE_LEASE);
        cluster.enableUsers();
        sendSelected(List.of(calls.enable()), calls.reads(), calls.upkeep());

        removeWhileOneLags();
        awaitRoom();
        sendSelected(calls.writes(), calls.elections(), calls.members(), calls.users());
        cluster.disableUsers();
        sendSelected(List.of(calls.disable()));

        fill(filling, Filling.LASTING_LEASE);
        if (MEMBERS > 1) {
            installSnapshot(cluster.members().getLast());
        }
        killAll();
        List<Call> audience = crowd.begin(calls.audience(), "", AUDIENCE);
        send(calls.deletion());
        requireSameData();
        send(calls.compaction());
        audience.forEach(Call::leave);
        awaitRoom();
        // Hashes depend on the compaction. A member that has the revision of this put has also
        // applied the compaction.
        cluster.change("KV/Put", PutRequest.newBuilder().setKey(Filling.text("last")));
        requireSameData();
        report("agree", "");
    }

    private void elect(Member wanted) throws IOException {
        for (Member member : cluster.members()) {
            if (member != wanted && member.leads()) {
                member.transferLeadershipTo(wanted);
            }
        }
        report("start", "");
    }

    private void fill(Filling filling, long lease) throws IOException {
        Status refusal = filling.untilRefused(lease);
        assertTrue(Refusals.isLimit(refusal), "the filling has ended with " + refusal);
        report("fill", "%.0f keys; %s".formatted(
                cluster.first().metric("etcd_debugging_mvcc_keys_total"), Refusals.text(refusal)));
    }

    private void removeWhileOneLags() throws IOException {
        Member lagging = cluster.members().getLast();
        if (MEMBERS > 1) {
            lagging.process().signal("STOP");
        }
        for (Row row : calls.removals()) {
            send(row);
        }
        lagging.process().signal("CONT");
    }

    /// Waits until the members accept writes again after the removals have freed space.
    private void awaitRoom() throws IOException {
        Row write = calls.writes().getLast();
        Await.until("the cluster grows again", () -> {
            cluster.disarm();
            return crowd.alone(write, cluster.prepare(write)).isOk();
        });
        report("catch up", "");
    }

    private void installSnapshot(Member member) throws IOException {
        member.kill();
        // The leader keeps its log for a member until that member has been silent for a whole round
        // of checks.
        Await.pause(3L * SmallCluster.ELECTION_MS);
        outgrowStoredData();
        for (int i = 0; i < MISSED_ENTRIES; i++) {
            cluster.change("KV/DeleteRange",
                    DeleteRangeRequest.newBuilder().setKey(Filling.text("hot/" + i)));
        }
        cluster.start();
        requireSameData();
        Await.until(member.name() + " has received a snapshot",
                () -> member.metric("etcd_network_snapshot_receive_success") > 0);
        report("snapshot", "");
    }

    /// Logs more bytes than the stored data has, with deletions that store nothing. The leader
    /// keeps a lagging member's entries while they are smaller than the data.
    private void outgrowStoredData() throws IOException {
        double storedBytes = cluster.first().metric("etcd_mvcc_db_total_size_in_bytes");
        var absent =
                DeleteRangeRequest.newBuilder().setKey(Filling.text("-".repeat(Filling.MEGABYTE)));
        for (long logged = 0; logged < storedBytes; logged += Filling.MEGABYTE) {
            cluster.change("KV/DeleteRange", absent);
        }
    }

    private void killAll() throws IOException {
        cluster.members().forEach(Member::kill);
        cluster.start();
        crowd.connectNow();
        requireSameData();
        report("kill -9", "");
    }

    private void requireSameData() throws IOException {
        cluster.prepare(calls.deletion());
        long revision = cluster.revision();
        int hash = cluster.first().hashKv(revision);
        for (Member member : cluster.members().subList(1, MEMBERS)) {
            assertEquals(hash, member.hashKv(revision), "the data of " + member.name());
        }
    }

    @SafeVarargs
    private void sendSelected(List<Row>... groups) throws IOException {
        for (List<Row> rows : groups) {
            for (Row row : rows) {
                if (METHODS.matcher(row.method()).find()) {
                    send(row);
                }
            }
        }
    }

    private void send(Row row) throws IOException {
        String token = cluster.prepare(row);
        Status alone = crowd.alone(row, token);
        Map<String, Integer> ends = new TreeMap<>();
        for (Status end : crowd.together(row, token)) {
            ends.merge(judge(row, end, Refusals.isBusy(end)), 1, Integer::sum);
        }
        report(row.method(), judge(row, alone, false) + "; crowd " + ends);
    }

    /// Records a fault unless a call's status is allowed, and returns a description of the status.
    private String judge(Row row, Status end, boolean excused) {
        String text = end.isOk() ? "answered" : Refusals.text(end);
        boolean foreseen = !row.refusal().isEmpty()
                && Pattern.compile(row.refusal()).matcher(text).find();
        String fault = row.method() + ": " + end;
        if (!end.isOk() && !excused && !foreseen && !Refusals.isLimit(end)
                && !faults.contains(fault)) {
            faults.add(fault);
        }
        return text.replaceAll("[0-9]+", "N");
    }

    private void report(String step, String outcome) throws IOException {
        long nowNs = System.nanoTime();
        System.out.printf("%-42s %5.1f s %5d MiB  %s%n",
                step, (nowNs - stepNs) / 1e9, peak.takeRecentBytes() >> 20, outcome);
        stepNs = nowNs;
        cluster.requireAlive();
    }
}
