package kv.integration.sick;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.ReservedPorts;
import kv.harness.RpcClient;
import kv.harness.ServerProgram;

/// One run of a fault scenario on one program (kvd or etcd), in a new cluster. Used by one thread.
final class ScenarioTrial implements AutoCloseable {

    static final String EARLY_ELECTION = "m1 has lost the leadership before the condition";

    /// Limits how many clusters start at once, because starting members would take the processors
    /// from the clusters that are being measured.
    private static final Semaphore START_PERMITS = new Semaphore(2, true);

    private final FaultScenario scenario;
    private final GrayFailure fault;
    private final ProcessCluster cluster;
    private final List<ProcessMember> voters;
    /// The metrics port of each voter.
    private final ReservedPorts metricsPorts = new ReservedPorts();
    private final List<TrialClient> clients = new ArrayList<>();

    /// @param flags further flags for all members
    /// @param folder the directory for the members' logs, which are kept
    ScenarioTrial(FaultScenario scenario, ServerProgram program, List<String> flags, Path folder)
            throws IOException {
        this.scenario = scenario;
        fault = scenario.fault().get();
        cluster = new ProcessCluster(folder, flags.toArray()).add(3, program);
        voters = cluster.members();
        for (ProcessMember member : voters) {
            member.with("--listen-metrics-urls", metricsPorts.reserveUrl());
        }
    }

    /// Runs the scenario and returns its cost. Fails if the fault has no effect, the cluster does
    /// not recover, or a write is lost.
    FaultCost run() throws IOException {
        start();
        for (ProcessMember member : voters) {
            clients.add(new TrialClient(member));
        }
        long term = highestTerm();
        assertTrue(voters.getFirst().isLeader(), EARLY_ELECTION);
        long began = System.nanoTime();
        clients.forEach(TrialClient::beginWriting);
        fault.inject(cluster, scenario.placement().faultyMembers(voters));
        long ended = System.nanoTime();
        clients.forEach(TrialClient::stopWriting);
        for (TrialClient client : clients) {
            client.awaitWrites();
        }
        List<ProcessMember> members = scenario.placement().measuredMembers(voters);
        int exits = (int) members.stream().filter(member -> !member.isRunning()).count();
        Set<String> keys = recover();
        requireWhollyAlive();
        List<TrialClient> counted =
                members.stream().map(voters::indexOf).map(clients::get).toList();
        return new FaultCost(writes(counted, began, ended), elections(counted, term),
                (int) counted.stream().filter(each -> !keys.contains(each.leasedKey())).count(),
                (int) counted.stream().filter(each -> each.watch().hasEnded()).count(), exits);
    }

    private void start() throws IOException {
        fault.prepare(cluster, scenario.placement().faultyMembers(voters));
        START_PERMITS.acquireUninterruptibly();
        try {
            cluster.start();
        } finally {
            START_PERMITS.release();
        }
        fault.onClusterStart(cluster);
        ProcessMember first = voters.getFirst();
        retry("m1 leads", () -> {
            if (!first.isLeader()) {
                cluster.leader().transferLeadershipTo(first);
            }
            return first.isLeader();
        });
        awaitWriteAtEachMember();
    }

    private void awaitWriteAtEachMember() throws IOException {
        for (ProcessMember member : voters) {
            retry(member.name() + " takes a write", () -> member.rpc().put("well", "") > 0);
        }
    }

    /// Waits until the cluster has recovered, and returns its keys.
    private Set<String> recover() throws IOException {
        cluster.start();
        awaitWriteAtEachMember();
        Set<String> acknowledged = new HashSet<>();
        clients.forEach(client -> acknowledged.addAll(client.acknowledgedKeys()));
        long revision = voters.getLast().revision();
        Set<String> keys = Set.of();
        for (ProcessMember member : cluster.members()) {
            retry(member.name() + " has caught up", () -> member.revision() >= revision);
            keys = member.rpc().range(RpcClient.allKeys().setKeysOnly(true).setSerializable(true))
                    .getKvsList().stream().map(row -> row.getKey().toStringUtf8())
                    .collect(Collectors.toSet());
            Set<String> lost = new HashSet<>(acknowledged);
            lost.removeAll(keys);
            assertEquals(Set.of(), lost, "acknowledged writes that " + member.name() + " lacks");
        }
        for (TrialClient client : clients) {
            Await.until("each open watch has all acknowledged writes", () ->
                    client.watch().hasEnded() || client.watch().keys().containsAll(acknowledged));
        }
        return keys;
    }

    /// Checks hashes and metrics too, because a member that takes writes and lists keys may still
    /// have lost the threads for other work.
    private void requireWhollyAlive() throws IOException {
        for (int i = 0; i < voters.size(); i++) {
            voters.get(i).hashKv(0);
            String page =
                    ExternalCommand.of(ExternalProgram.require("curl", "curl"), "-sf", "-m", "30")
                            .succeed("http://127.0.0.1:" + metricsPorts.all().get(i) + "/metrics");
            assertTrue(page.contains("etcd_server_has_leader"), page);
        }
        fault.onRecovery(cluster);
    }

    private static FaultCost.Writes writes(List<TrialClient> counted, long began, long ended) {
        return new FaultCost.Writes(
                counted.stream().mapToInt(each -> each.acknowledgedKeys().size()).sum(),
                counted.stream().mapToInt(TrialClient::failedWriteCount).sum(),
                counted.stream().map(each -> each.longestPause(began, ended))
                        .max(Comparator.naturalOrder()).orElse(Duration.ZERO));
    }

    private FaultCost.Elections elections(List<TrialClient> counted, long before) {
        long after = highestTerm();
        Set<Long> won = new HashSet<>(Set.of(after));
        counted.forEach(client -> won.addAll(client.termsWithLeader()));
        return new FaultCost.Elections(
                after - before, won.stream().filter(t -> t > before).count());
    }

    private long highestTerm() {
        return voters.stream().mapToLong(each -> each.status().getRaftTerm()).max().orElseThrow();
    }

    /// Waits for a condition whose calls may be refused meanwhile.
    static void retry(String what, Await.PolledCondition question) throws IOException {
        Await.until(what, () -> {
            try {
                return question.isMet();
            } catch (StatusRuntimeException _) {
                Await.pause(200);
                return false;
            }
        });
    }

    @Override
    public void close() throws IOException {
        clients.forEach(TrialClient::close);
        cluster.close();
        fault.close();
        metricsPorts.close();
        for (ProcessMember member : cluster.members()) {
            ExternalCommand.of("rm", "-rf", member.directory()).succeed();
        }
    }
}
