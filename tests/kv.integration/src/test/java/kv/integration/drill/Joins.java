package kv.integration.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import kv.api.pb.etcdserverpb.Member;
import kv.harness.Await;
import kv.harness.Certificate;
import kv.harness.Program;

/// The steps of a drill in which members join and replace themselves. Each begins and ends with
/// three voters that run, and at most one replica.
final class Joins {

    private static final String WAITS = "the join waits";

    private final Drill drill;
    private final DrilledCluster cluster;
    private final Path folder;
    private final Optional<Certificate> tls;
    private int disks;

    /// Creates the steps. Call this before the cluster is founded, because it adds members' flags.
    ///
    /// @param folder the directory for the password files and for the data directories of lost
    ///     disks
    /// @param tls the certificate of all members, if they have one
    Joins(Drill drill, Path folder, Optional<Certificate> tls) {
        this.drill = drill;
        this.cluster = drill.cluster;
        this.folder = folder;
        this.tls = tls;
        cluster.equip(member -> {
            member.with("--strict-reconfig-check=true", "--max-learners=2");
            tls.ifPresent(member::withTls);
        });
    }

    /// Two members join at once, and two others are removed.
    void twoJoin() throws IOException {
        List<Node> joiners = List.of(cluster.expect(drill.kvd()), cluster.expect(drill.kvd()));
        for (Node node : joiners) {
            launch(node, false);
        }
        for (Node node : joiners) {
            awaitJoined(node, false);
        }
        drill.check();
        while (cluster.voters().size() > 3) {
            Node leaving = drill.pick(node -> !joiners.contains(node));
            cluster.remove(leaving, joiners.getFirst());
        }
    }

    /// Lets a replica join; if a replica exists already, that replica loses its disk and rejoins.
    void replica() throws IOException {
        List<Node> replicas = cluster.members(node -> node.replica);
        Node node = replicas.isEmpty() ? cluster.expect(drill.kvd()) : replicas.getFirst();
        if (!replicas.isEmpty()) {
            loseDisk(node);
        }
        launch(node, true);
        awaitJoined(node, true);
    }

    /// A voter loses its disk and rejoins as a new member. Then the old disk comes back, and the
    /// removed member on that disk must exit.
    void lostDiskComesBack() throws IOException {
        Node node = drill.any();
        final boolean ofKvd = node.isKvd();
        final Path former = loseDisk(node);
        launch(node, false);
        awaitJoined(node, false);
        if (ofKvd) {
            Path current = takeDisk(node);
            Files.move(former, node.process.directory());
            launch(node, false);
            node.started = false;
            assertEquals(0, node.process.process().awaitEnd(), "the exit code of a removed member");
            takeDisk(node);
            Files.move(current, node.process.directory());
            launch(node, false);
        }
    }

    /// A voter loses its disk, and is killed as soon as each step of its join can be seen.
    void killedAtEachStep() throws IOException {
        Node node = drill.any();
        loseDisk(node);
        Predicate<Member> renewed = entry -> entry.getID() != node.id;
        List<Await.Question> steps = List.of(
                () -> Files.exists(intent(node)) || entry(node).filter(renewed).isPresent(),
                () -> entry(node).filter(renewed.negate()).isEmpty(),
                () -> entry(node).filter(renewed).isPresent(),
                () -> Files.exists(node.process.directory().resolve("member/wal")),
                () -> entry(node).filter(entry -> !entry.getName().isEmpty()).isPresent(),
                () -> entry(node).filter(entry -> !entry.getIsLearner()).isPresent());
        for (Await.Question step : steps) {
            launch(node, false);
            node.process.process().await("step " + steps.indexOf(step) + " of a join", step);
            cluster.stop(node, true);
        }
        launch(node, false);
        awaitJoined(node, false);
    }

    /// Two voters lose their disks while the third is down. Both must wait, also when the third is
    /// back. Once one of the disks is found again, the other member rejoins.
    void twoLostDisks() throws IOException {
        List<Node> voters = drill.shuffled(cluster.voters());
        Node third = voters.getFirst();
        Node found = voters.get(1);
        Node lost = voters.getLast();
        final Program program = found.program;
        cluster.stop(third, true);
        final Path disk = loseDisk(found);
        loseDisk(lost);
        for (Node node : List.of(found, lost)) {
            launch(node, false);
            node.process.process().awaitLine(WAITS);
        }
        cluster.start(third);
        drill.requireNoAcknowledgement(third);
        for (Node node : List.of(found, lost)) {
            assertFalse(Files.exists(intent(node)), node + " has taken a step without a quorum");
            assertFalse(Files.exists(node.process.directory().resolve("member/wal")), node.name());
        }
        takeDisk(found);
        Files.move(disk, found.process.directory());
        found.become(program);
        found.learner = false;
        cluster.start(found);
        awaitJoined(lost, false);
    }

    /// The cluster is restored from a snapshot, and one of the new members loses its disk.
    void lostAfterRestore() throws IOException {
        drill.restore(Collections.nCopies(3, drill.etcd()));
        Node node = drill.any();
        loseDisk(node);
        launch(node, false);
        awaitJoined(node, false);
    }

    /// Kills a member and moves its data directory away. The member runs kvd afterwards, and gets
    /// no calls until it has rejoined.
    private Path loseDisk(Node node) throws IOException {
        node.learner = true;
        node.replica = false;
        final Path disk = takeDisk(node);
        node.holdsVersion = false;
        node.become(drill.kvd());
        return disk;
    }

    private Path takeDisk(Node node) throws IOException {
        cluster.stop(node, true);
        cluster.journal.step("  take the disk of " + node);
        return Files.move(node.process.directory(), folder.resolve("disk-" + disks++));
    }

    private void launch(Node node, boolean replica) throws IOException {
        Path password = folder.resolve("password-" + node.name());
        Files.writeString(password, cluster.client.passwords().get(Client.ROOT));
        List<String> flags = new ArrayList<>(List.of("--join-replace", "--replica=" + replica,
                "--join=" + cluster.members().stream()
                        .map(member -> member.process.clientUrl().toString())
                        .collect(Collectors.joining(",")),
                "--join-user=" + Client.ROOT, "--join-password-file=" + password));
        tls.ifPresent(certificate -> flags.add("--join-cacert=" + certificate.file()));
        cluster.journal.step("  start " + node + " with --join");
        cluster.launch(node, flags);
    }

    private void awaitJoined(Node node, boolean replica) throws IOException {
        final long former = node.id;
        cluster.await(node + " has joined", () -> entry(node).filter(entry ->
                entry.getID() != former && !entry.getName().isEmpty()
                        && entry.getIsLearner() == replica).isPresent()
                && node.process.log().contains("ready to serve client requests")
                && Files.notExists(intent(node)));
        node.id = entry(node).orElseThrow().getID();
        node.replica = replica;
        node.learner = replica;
    }

    /// The entry of a voter's member list that has this member's peer URL.
    private Optional<Member> entry(Node node) throws IOException {
        return cluster.ask("a list of members", () -> cluster.list(cluster.voters().getFirst()))
                .stream().filter(entry -> entry.getPeerURLsList()
                        .contains(node.process.peerUrl().toString())).findFirst();
    }

    private static Path intent(Node node) {
        return node.process.directory().resolve("member/join.intent");
    }
}
