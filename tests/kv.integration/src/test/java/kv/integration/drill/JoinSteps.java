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
import kv.harness.PemCertificate;
import kv.harness.ServerProgram;

/// The steps of a drill in which members join and replace themselves. Each begins and ends with
/// three voters that run, and at most one replica.
final class JoinSteps {

    private static final String JOIN_WAITS_MESSAGE = "the join waits";

    private final ClusterDrill drill;
    private final DrilledCluster cluster;
    private final Path folder;
    private final Optional<PemCertificate> tls;
    private int takenDiskCount;

    /// Creates the steps. Call this before the cluster is founded, because it adds members' flags.
    ///
    /// @param folder the directory for the password files and for the data directories of lost
    ///     disks
    /// @param tls the certificate of all members, if they have one
    JoinSteps(ClusterDrill drill, Path folder, Optional<PemCertificate> tls) {
        this.drill = drill;
        this.cluster = drill.cluster;
        this.folder = folder;
        this.tls = tls;
        cluster.setMemberSetup(member -> {
            member.with("--strict-reconfig-check=true", "--max-learners=2");
            tls.ifPresent(member::withTls);
        });
    }

    /// Two members join at once, and two others are removed.
    void joinTwoAtOnce() throws IOException {
        List<DrilledMember> joiners =
                List.of(cluster.createJoiner(drill.kvd()), cluster.createJoiner(drill.kvd()));
        for (DrilledMember node : joiners) {
            launch(node, false);
        }
        for (DrilledMember node : joiners) {
            awaitJoined(node, false);
        }
        drill.checkAgreement();
        while (cluster.voters().size() > 3) {
            DrilledMember leaving = drill.pickVoter(node -> !joiners.contains(node));
            cluster.remove(leaving, joiners.getFirst());
        }
    }

    /// Lets a replica join; if a replica exists already, that replica loses its disk and rejoins.
    void joinReplica() throws IOException {
        List<DrilledMember> replicas = cluster.members(node -> node.replica);
        DrilledMember node = replicas.isEmpty()
                ? cluster.createJoiner(drill.kvd()) : replicas.getFirst();
        if (!replicas.isEmpty()) {
            loseDisk(node);
        }
        launch(node, true);
        awaitJoined(node, true);
    }

    /// A voter loses its disk and rejoins as a new member. Then the old disk comes back, and the
    /// removed member on that disk must exit.
    void loseAndReturnDisk() throws IOException {
        DrilledMember node = drill.anyVoter();
        final boolean ofKvd = node.isKvd();
        final Path former = loseDisk(node);
        launch(node, false);
        awaitJoined(node, false);
        if (ofKvd) {
            Path current = takeDisk(node);
            Files.move(former, node.process.directory());
            launch(node, false);
            node.started = false;
            assertEquals(0, node.process.process().awaitExit(),
                    "the exit code of a removed member");
            takeDisk(node);
            Files.move(current, node.process.directory());
            launch(node, false);
        }
    }

    /// A voter loses its disk, and is killed as soon as each step of its join can be seen.
    void killAtEachJoinStep() throws IOException {
        DrilledMember node = drill.anyVoter();
        loseDisk(node);
        Predicate<Member> renewed = entry -> entry.getID() != node.id;
        List<Await.PolledCondition> steps = List.of(
                () -> Files.exists(joinIntentFile(node))
                        || listedMember(node).filter(renewed).isPresent(),
                () -> listedMember(node).filter(renewed.negate()).isEmpty(),
                () -> listedMember(node).filter(renewed).isPresent(),
                () -> Files.exists(node.process.directory().resolve("member/wal")),
                () -> listedMember(node).filter(entry -> !entry.getName().isEmpty()).isPresent(),
                () -> listedMember(node).filter(entry -> !entry.getIsLearner()).isPresent());
        for (Await.PolledCondition step : steps) {
            launch(node, false);
            node.process.process().await("step " + steps.indexOf(step) + " of a join", step);
            cluster.stop(node, true);
        }
        launch(node, false);
        awaitJoined(node, false);
    }

    /// Two voters lose their disks while the third is down. Both must wait, also when the third is
    /// back. Once one of the disks is found again, the other member rejoins.
    void loseTwoDisks() throws IOException {
        List<DrilledMember> voters = drill.shuffled(cluster.voters());
        DrilledMember third = voters.getFirst();
        DrilledMember found = voters.get(1);
        DrilledMember lost = voters.getLast();
        final ServerProgram program = found.program;
        cluster.stop(third, true);
        final Path disk = loseDisk(found);
        loseDisk(lost);
        for (DrilledMember node : List.of(found, lost)) {
            launch(node, false);
            node.process.process().awaitLine(JOIN_WAITS_MESSAGE);
        }
        cluster.start(third);
        drill.requireNoAcknowledgement(third);
        for (DrilledMember node : List.of(found, lost)) {
            assertFalse(Files.exists(joinIntentFile(node)),
                    node + " has taken a step without a quorum");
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
    void loseDiskAfterRestore() throws IOException {
        drill.restore(Collections.nCopies(3, drill.etcd()));
        DrilledMember node = drill.anyVoter();
        loseDisk(node);
        launch(node, false);
        awaitJoined(node, false);
    }

    /// Kills a member and moves its data directory away. The member runs kvd afterwards, and gets
    /// no calls until it has rejoined.
    private Path loseDisk(DrilledMember node) throws IOException {
        node.learner = true;
        node.replica = false;
        final Path disk = takeDisk(node);
        node.pinsClusterVersion = false;
        node.become(drill.kvd());
        return disk;
    }

    private Path takeDisk(DrilledMember node) throws IOException {
        cluster.stop(node, true);
        cluster.journal.logStep("  take the disk of " + node);
        return Files.move(node.process.directory(), folder.resolve("disk-" + takenDiskCount++));
    }

    private void launch(DrilledMember node, boolean replica) throws IOException {
        Path password = folder.resolve("password-" + node.name());
        Files.writeString(password, cluster.client.passwords().get(DrillClient.ROOT));
        List<String> flags = new ArrayList<>(List.of("--join-replace", "--replica=" + replica,
                "--join=" + cluster.members().stream()
                        .map(member -> member.process.clientUrl().toString())
                        .collect(Collectors.joining(",")),
                "--join-user=" + DrillClient.ROOT, "--join-password-file=" + password));
        tls.ifPresent(certificate -> flags.add("--join-cacert=" + certificate.file()));
        cluster.journal.logStep("  start " + node + " with --join");
        cluster.launch(node, flags);
    }

    private void awaitJoined(DrilledMember node, boolean replica) throws IOException {
        final long former = node.id;
        cluster.await(node + " has joined", () -> listedMember(node).filter(entry ->
                entry.getID() != former && !entry.getName().isEmpty()
                        && entry.getIsLearner() == replica).isPresent()
                && node.process.log().contains("ready to serve client requests")
                && Files.notExists(joinIntentFile(node)));
        node.id = listedMember(node).orElseThrow().getID();
        node.replica = replica;
        node.learner = replica;
    }

    /// The entry of a voter's member list that has this member's peer URL.
    private Optional<Member> listedMember(DrilledMember node) throws IOException {
        return cluster.callUntilAnswered("a list of members",
                () -> cluster.listMembers(cluster.voters().getFirst()))
                .stream().filter(entry -> entry.getPeerURLsList()
                        .contains(node.process.peerUrl().toString())).findFirst();
    }

    private static Path joinIntentFile(DrilledMember node) {
        return node.process.directory().resolve("member/join.intent");
    }
}
