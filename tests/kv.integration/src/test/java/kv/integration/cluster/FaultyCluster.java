package kv.integration.cluster;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import kv.harness.Cluster;
import kv.harness.Command;
import kv.harness.ExternalProgram;
import kv.harness.Member;
import kv.integration.program.PeerNetwork;
import kv.integration.program.SmallDisk;

/// Three members from the image with a network that the test controls. The last member uses a small
/// disk. Used by one thread.
final class FaultyCluster implements AutoCloseable {

    static final String DISK_SIZE = "2g";

    private static final int SOME_BYTES = 1_000_000;
    private static final int MOST_FILLINGS = 400;

    final Cluster all;
    final PeerNetwork network;
    final SmallDisk disk;
    final SplittableRandom random;

    /// Starts the members. Their logs are truncated early, so that in some runs members that were
    /// down need a snapshot.
    FaultyCluster(Path directory, SplittableRandom random) throws IOException {
        this.random = random;
        network = new PeerNetwork(random.split());
        all = Cluster.ofThree(directory, "--snapshot-count=500", "--snapshot-catchup-entries=100");
        disk = new SmallDisk(directory.resolve("disk"), DISK_SIZE);
        onSmallDisk().with("--data-dir", directory.resolve("disk/m3"));
        for (Member member : all.members()) {
            member.advertise(network.door(member.name(), member.listenUrl()));
            usually(member);
        }
        for (Member member : all.start().members()) {
            network.introduce(member.id(), member.name());
        }
    }

    /// The member on the small disk.
    Member onSmallDisk() {
        return all.member(3);
    }

    Member anyone() {
        return all.member(1 + random.nextInt(3));
    }

    /// Removes the changes to the start command of a stopped member.
    void usually(Member member) {
        member.launchedBy(kvd -> onItsDisk(member, kvd));
    }

    /// Makes each disk sync of a stopped member slower after its next start.
    void withSlowSyncs(Member member, int millis) {
        Path strace = ExternalProgram.require("strace", "strace");
        member.launchedBy(kvd -> onItsDisk(member, kvd.through(strace,
                "-D", "-f", "--seccomp-bpf", "-qq", "-o", "/dev/null",
                "-e", "trace=fdatasync,fsync",
                "-e", "inject=fdatasync,fsync:delay_enter=" + millis + "000")));
    }

    private Command onItsDisk(Member member, Command command) {
        return member == onSmallDisk() ? disk.enter(command) : command;
    }

    /// Writes until a member exits because its disk is full.
    ///
    /// @return its exit code
    int writeUntilItEnds(Member member) {
        String value = "v".repeat(SOME_BYTES);
        for (int i = 0; i < MOST_FILLINGS && member.runs(); i++) {
            try {
                all.member(1 + i % 2).rpc().put("filling" + i, value);
            } catch (StatusRuntimeException betweenLeaders) {
                // This member does not accept the write; try the next one.
            }
        }
        return member.process().awaitEnd();
    }

    @Override
    public void close() {
        all.close();
        network.close();
        disk.close();
    }
}
