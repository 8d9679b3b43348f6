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
import kv.harness.Cluster;
import kv.harness.Command;
import kv.harness.ExternalProgram;
import kv.harness.Member;
import kv.harness.Ports;
import kv.harness.Program;
import kv.harness.Rpc;

/// One run of a fault scenario on one program (kvd or etcd), in a new cluster. Used by one thread.
final class Trial implements AutoCloseable {

    static final String EARLY_ELECTION = "m1 has lost the leadership before the condition";

    /// Limits how many clusters start at once, because starting members would take the processors
    /// from the clusters that are being measured.
    private static final Semaphore STARTS = new Semaphore(2, true);

    private final Condition condition;
    private final Sickness sickness;
    private final Cluster cluster;
    private final List<Member> voters;
    /// The metrics port of each voter.
    private final Ports ports = new Ports();
    private final List<Client> clients = new ArrayList<>();

    /// @param flags further flags for all members
    /// @param folder the directory for the members' logs, which are kept
    Trial(Condition condition, Program program, List<String> flags, Path folder)
            throws IOException {
        this.condition = condition;
        sickness = condition.sickness().get();
        cluster = new Cluster(folder, flags.toArray()).add(3, program);
        voters = cluster.members();
        for (Member member : voters) {
            member.with("--listen-metrics-urls", ports.reserveUrl());
        }
    }

    /// Runs the scenario and returns its cost. Fails if the fault has no effect, the cluster does
    /// not recover, or a write is lost.
    Cost run() throws IOException {
        start();
        for (Member member : voters) {
            clients.add(new Client(member));
        }
        long term = term();
        assertTrue(voters.getFirst().leads(), EARLY_ELECTION);
        long began = System.nanoTime();
        clients.forEach(Client::beginWriting);
        sickness.afflict(cluster, condition.place().sick(voters));
        long ended = System.nanoTime();
        clients.forEach(Client::stopWriting);
        for (Client client : clients) {
            client.awaitWrites();
        }
        List<Member> members = condition.place().counted(voters);
        int exits = (int) members.stream().filter(member -> !member.runs()).count();
        Set<String> keys = recover();
        requireWhollyAlive();
        List<Client> counted = members.stream().map(voters::indexOf).map(clients::get).toList();
        return new Cost(writes(counted, began, ended), elections(counted, term),
                (int) counted.stream().filter(each -> !keys.contains(each.leasedKey())).count(),
                (int) counted.stream().filter(each -> each.watch().ended()).count(), exits);
    }

    private void start() throws IOException {
        sickness.prepare(cluster, condition.place().sick(voters));
        STARTS.acquireUninterruptibly();
        try {
            cluster.start();
        } finally {
            STARTS.release();
        }
        sickness.started(cluster);
        Member first = voters.getFirst();
        retry("m1 leads", () -> {
            if (!first.leads()) {
                cluster.leader().transferLeadershipTo(first);
            }
            return first.leads();
        });
        awaitWriteAtEachMember();
    }

    private void awaitWriteAtEachMember() throws IOException {
        for (Member member : voters) {
            retry(member.name() + " takes a write", () -> member.rpc().put("well", "") > 0);
        }
    }

    /// Waits until the cluster has recovered, and returns its keys.
    private Set<String> recover() throws IOException {
        cluster.start();
        awaitWriteAtEachMember();
        Set<String> acknowledged = new HashSet<>();
        clients.forEach(client -> acknowledged.addAll(client.acknowledged()));
        long revision = voters.getLast().revision();
        Set<String> keys = Set.of();
        for (Member member : cluster.members()) {
            retry(member.name() + " has caught up", () -> member.revision() >= revision);
            keys = member.rpc().range(Rpc.allKeys().setKeysOnly(true).setSerializable(true))
                    .getKvsList().stream().map(row -> row.getKey().toStringUtf8())
                    .collect(Collectors.toSet());
            Set<String> lost = new HashSet<>(acknowledged);
            lost.removeAll(keys);
            assertEquals(Set.of(), lost, "acknowledged writes that " + member.name() + " lacks");
        }
        for (Client client : clients) {
            Await.until("each open watch has all acknowledged writes", () ->
                    client.watch().ended() || client.watch().keys().containsAll(acknowledged));
        }
        return keys;
    }

    /// Checks hashes and metrics too, because a member that takes writes and lists keys may still
    /// have lost the threads for other work.
    private void requireWhollyAlive() throws IOException {
        for (int i = 0; i < voters.size(); i++) {
            voters.get(i).hashKv(0);
            String page = Command.of(ExternalProgram.require("curl", "curl"), "-sf", "-m", "30")
                    .succeed("http://127.0.0.1:" + ports.all().get(i) + "/metrics");
            assertTrue(page.contains("etcd_server_has_leader"), page);
        }
        sickness.recovered(cluster);
    }

    private static Cost.Writes writes(List<Client> counted, long began, long ended) {
        return new Cost.Writes(counted.stream().mapToInt(each -> each.acknowledged().size()).sum(),
                counted.stream().mapToInt(Client::failed).sum(),
                counted.stream().map(each -> each.longestPause(began, ended))
                        .max(Comparator.naturalOrder()).orElse(Duration.ZERO));
    }

    private Cost.Elections elections(List<Client> counted, long before) {
        long after = term();
        Set<Long> won = new HashSet<>(Set.of(after));
        counted.forEach(client -> won.addAll(client.termsWithLeader()));
        return new Cost.Elections(after - before, won.stream().filter(t -> t > before).count());
    }

    private long term() {
        return voters.stream().mapToLong(each -> each.status().getRaftTerm()).max().orElseThrow();
    }

    /// Waits for a condition whose calls may be refused meanwhile.
    static void retry(String what, Await.Question question) throws IOException {
        Await.until(what, () -> {
            try {
                return question.ask();
            } catch (StatusRuntimeException _) {
                Await.pause(200);
                return false;
            }
        });
    }

    @Override
    public void close() throws IOException {
        clients.forEach(Client::close);
        cluster.close();
        sickness.close();
        ports.close();
        for (Member member : cluster.members()) {
            Command.of("rm", "-rf", member.directory()).succeed();
        }
    }
}
