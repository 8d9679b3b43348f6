package kv.integration.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Status;
import java.io.Closeable;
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
import kv.harness.ProcessMember;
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

    private static final long LIMIT_MEGABYTES = Long.getLong("kvd.memory.limit", 256);
    private static final int PROCESSOR_COUNT = Integer.getInteger("kvd.memory.processors", 64);
    private static final int CLIENT_COUNT = Integer.getInteger("kvd.memory.clients", 10);
    private static final long SEED = Long.getLong("kvd.memory.seed", 1);
    private static final int MEMBER_COUNT = Integer.getInteger("kvd.memory.members", 3);
    private static final int MAX_RANDOM_KEY_BYTES = Integer.getInteger("kvd.memory.wide", 16000);
    private static final Pattern METHODS =
            Pattern.compile(System.getProperty("kvd.memory.methods", "KV/(Put|Txn)"));
    private static final List<String> WRAPPER =
            Arrays.stream(System.getProperty("kvd.memory.wrapper", "").split(" "))
                    .filter(word -> !word.isEmpty()).toList();
    private static final int LIVE_WATCHER_COUNT = 10;
    /// More entries than the members keep for one that is down.
    private static final int MISSED_ENTRIES = 500;

    private final List<String> faults = new ArrayList<>();
    private LowMemoryCluster cluster;
    private CostliestCalls calls;
    private ClientCrowd crowd;
    private PeakMemory peak;
    private long stepStartNs = System.nanoTime();

    @Test
    void noCallAndNoEntryEndsAMember(@TempDir Path directory) throws IOException {
        try (var members = new LowMemoryCluster(directory, MEMBER_COUNT, LIMIT_MEGABYTES,
                PROCESSOR_COUNT, WRAPPER);
                var clients = new ClientCrowd(members.first().clientUrl(), CLIENT_COUNT);
                var samples = new PeakMemory(members.members())) {
            cluster = members;
            calls = new CostliestCalls(members);
            crowd = clients;
            peak = samples;
            // Not finally: a failed start kills all members, and their end must not hide its cause.
            try (Closeable _ = cluster::requireAlive) {
                run();
            }
            System.out.printf("peak memory: %d of %d MiB, %d processors, seed %d%n",
                    peak.overallBytes() >> 20, LIMIT_MEGABYTES, PROCESSOR_COUNT, SEED);
            assertEquals(List.of(), faults);
            assertTrue(peak.overallBytes() <= (LIMIT_MEGABYTES << 20) / 10 * 9, "peak memory");
        }
    }

    private void run() throws IOException {
        makeLeader(cluster.members().get(Math.floorMod(SEED, Math.min(2, MEMBER_COUNT))));
        var filling = new StoreFiller(cluster.first().rpc(), SEED, MAX_RANDOM_KEY_BYTES,
                4 * (LIMIT_MEGABYTES << 20));
        filling.prepare();
        cluster.addUsers();
        fill(filling, StoreFiller.LARGE_LEASE_ID);
        cluster.enableAuth();
        sendSelected(List.of(calls.authEnable()), calls.reads(), calls.maintenance());

        removeWhileOneLags();
        awaitFreeSpace();
        sendSelected(calls.writes(), calls.elections(), calls.members(), calls.users());
        cluster.disableAuth();
        sendSelected(List.of(calls.authDisable()));

        fill(filling, StoreFiller.LASTING_LEASE_ID);
        if (MEMBER_COUNT > 1) {
            installSnapshot(cluster.members().getLast());
        }
        killAll();
        List<DiscardingCall> audience = crowd.startCalls(calls.liveWatch(), "", LIVE_WATCHER_COUNT);
        send(calls.deleteAll());
        requireSameData();
        send(calls.compaction());
        audience.forEach(DiscardingCall::cancelCall);
        awaitFreeSpace();
        // Hashes depend on the compaction. A member that has the revision of this put has also
        // applied the compaction.
        cluster.sendAsRoot("KV/Put", PutRequest.newBuilder().setKey(StoreFiller.text("last")));
        requireSameData();
        report("agree", "");
    }

    private void makeLeader(ProcessMember wanted) throws IOException {
        for (ProcessMember member : cluster.members()) {
            if (member != wanted && member.isLeader()) {
                member.transferLeadershipTo(wanted);
            }
        }
        report("start", "");
    }

    private void fill(StoreFiller filling, long lease) throws IOException {
        Status refusal = filling.fillUntilRefused(lease);
        assertTrue(OverloadErrors.isOverCapacity(refusal), "the filling has ended with " + refusal);
        report("fill", "%.0f keys; %s".formatted(
                cluster.first().metric("etcd_debugging_mvcc_keys_total"),
                OverloadErrors.text(refusal)));
    }

    private void removeWhileOneLags() throws IOException {
        ProcessMember lagging = cluster.members().getLast();
        if (MEMBER_COUNT > 1) {
            lagging.process().signal("STOP");
        }
        for (CallSpec row : calls.removals()) {
            send(row);
        }
        lagging.process().signal("CONT");
    }

    /// Waits until the members accept writes again after the removals have freed space.
    private void awaitFreeSpace() throws IOException {
        CallSpec write = calls.writes().getLast();
        Await.until("the cluster grows again", () -> {
            cluster.disarmAlarms();
            return crowd.callAlone(write, cluster.prepare(write)).isOk();
        });
        report("catch up", "");
    }

    private void installSnapshot(ProcessMember member) throws IOException {
        member.kill();
        // The leader keeps its log for a member until that member has been silent for a whole round
        // of checks.
        Await.pause(3L * LowMemoryCluster.ELECTION_TIMEOUT_MS);
        outgrowStoredData();
        for (int i = 0; i < MISSED_ENTRIES; i++) {
            cluster.sendAsRoot("KV/DeleteRange",
                    DeleteRangeRequest.newBuilder().setKey(StoreFiller.text("hot/" + i)));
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
        var absent = DeleteRangeRequest.newBuilder()
                .setKey(StoreFiller.text("-".repeat(StoreFiller.MEGABYTE)));
        for (long logged = 0; logged < storedBytes; logged += StoreFiller.MEGABYTE) {
            cluster.sendAsRoot("KV/DeleteRange", absent);
        }
    }

    private void killAll() throws IOException {
        cluster.members().forEach(ProcessMember::kill);
        cluster.start();
        crowd.connectNow();
        requireSameData();
        report("kill -9", "");
    }

    private void requireSameData() throws IOException {
        cluster.prepare(calls.deleteAll());
        long revision = cluster.revision();
        int hash = cluster.first().hashKv(revision);
        for (ProcessMember member : cluster.members().subList(1, MEMBER_COUNT)) {
            assertEquals(hash, member.hashKv(revision), "the data of " + member.name());
        }
    }

    @SafeVarargs
    private void sendSelected(List<CallSpec>... groups) throws IOException {
        for (List<CallSpec> rows : groups) {
            for (CallSpec row : rows) {
                if (METHODS.matcher(row.method()).find()) {
                    send(row);
                }
            }
        }
    }

    private void send(CallSpec row) throws IOException {
        String token = cluster.prepare(row);
        Status alone = crowd.callAlone(row, token);
        Map<String, Integer> ends = new TreeMap<>();
        for (Status end : crowd.callTogether(row, token)) {
            ends.merge(checkStatus(row, end, OverloadErrors.isBusy(end)), 1, Integer::sum);
        }
        report(row.method(), checkStatus(row, alone, false) + "; crowd " + ends);
    }

    /// Records a fault unless a call's status is allowed, and returns a description of the status.
    private String checkStatus(CallSpec row, Status end, boolean excused) {
        String text = end.isOk() ? "answered" : OverloadErrors.text(end);
        boolean foreseen = !row.allowedErrorPattern().isEmpty()
                && Pattern.compile(row.allowedErrorPattern()).matcher(text).find();
        String fault = row.method() + ": " + end;
        if (!end.isOk() && !excused && !foreseen && !OverloadErrors.isOverCapacity(end)
                && !faults.contains(fault)) {
            faults.add(fault);
        }
        return text.replaceAll("[0-9]+", "N");
    }

    private void report(String step, String outcome) throws IOException {
        long nowNs = System.nanoTime();
        System.out.printf("%-42s %5.1f s %5d MiB  %s%n",
                step, (nowNs - stepStartNs) / 1e9, peak.takeRecentBytes() >> 20, outcome);
        stepStartNs = nowNs;
        cluster.requireAlive();
    }
}
