package kv.integration.cluster;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.integration.program.PeerNetwork;
import kv.integration.program.SmallDisk;
import kv.testing.HostFeature;

/// Three members from the image with a network that the test controls. The last member uses a small
/// disk, if the machine can mount one. The first sees 64 processors, and so has more threads. Used
/// by one thread.
final class FaultyCluster implements AutoCloseable {

    static final String DISK_SIZE = "2g";

    private static final int SOME_BYTES = 1_000_000;
    private static final int MOST_FILLINGS = 400;

    final ProcessCluster all;
    final PeerNetwork network;
    /// Null on a machine without user namespaces.
    final SmallDisk disk;
    final SplittableRandom random;

    /// Starts the members. Their logs are truncated early, so that in some runs members that were
    /// down need a snapshot.
    FaultyCluster(Path directory, SplittableRandom random) throws IOException {
        this.random = random;
        network = new PeerNetwork(random.split());
        all = ProcessCluster.ofThree(directory, "--snapshot-count=500",
                "--snapshot-catchup-entries=100");
        disk = HostFeature.USER_NAMESPACES.isAvailable()
                ? new SmallDisk(directory.resolve("disk"), DISK_SIZE) : null;
        onSmallDisk().with("--data-dir", directory.resolve("disk/m3"));
        for (ProcessMember member : all.members()) {
            member.advertise(network.door(member.name(), member.peerListenUrl()));
            usually(member);
        }
        for (ProcessMember member : all.start().members()) {
            network.introduce(member.id(), member.name());
        }
    }

    /// The member on the small disk.
    ProcessMember onSmallDisk() {
        return all.member(3);
    }

    ProcessMember anyone() {
        return all.member(1 + random.nextInt(3));
    }

    /// Removes the changes to the start command of a stopped member.
    void usually(ProcessMember member) {
        member.launchedBy(kvd -> onItsMachine(member, kvd));
    }

    /// Makes each disk sync of a stopped member slower after its next start.
    void withSlowSyncs(ProcessMember member, int millis) {
        Path strace = ExternalProgram.require("strace", "strace");
        member.launchedBy(kvd -> onItsMachine(member, kvd.wrappedBy(strace,
                "-D", "-f", "--seccomp-bpf", "-qq", "-o", "/dev/null",
                "-e", "trace=fdatasync,fsync",
                "-e", "inject=fdatasync,fsync:delay_enter=" + millis + "000")));
    }

    private ExternalCommand onItsMachine(ProcessMember member, ExternalCommand command) {
        if (member == all.member(1)) {
            return command.withProcessors(64);
        }
        return disk != null && member == onSmallDisk() ? disk.enter(command) : command;
    }

    /// Writes until a member exits because its disk is full.
    ///
    /// @return its exit code
    int writeUntilItEnds(ProcessMember member) {
        String value = "v".repeat(SOME_BYTES);
        for (int i = 0; i < MOST_FILLINGS && member.isRunning(); i++) {
            try {
                all.member(1 + i % 2).rpc().put("filling" + i, value);
            } catch (StatusRuntimeException betweenLeaders) {
                // This member does not accept the write; try the next one.
            }
        }
        return member.process().awaitExit();
    }

    @Override
    public void close() {
        all.close();
        network.close();
        if (disk != null) {
            disk.close();
        }
    }
}
