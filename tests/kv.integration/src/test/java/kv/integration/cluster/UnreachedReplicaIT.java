package kv.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import kv.harness.Await;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import kv.harness.ReservedPorts;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A replica needs a snapshot, but nobody listens at the peer URL that it advertises.
@Tag("long")
@Tag("any-etcd")
@Tag("newer-etcd")
@Timeout(300)
class UnreachedReplicaIT {

    @Test
    void theLogAndStatusSayWhyItWaits(@TempDir Path folder) throws IOException {
        ServerProgram program = ServerProgram.givenEtcd().orElse(ServerProgram.KVD);
        try (var ports = new ReservedPorts();
                var voter = ProcessMember.of(program, folder.resolve("voter"));
                var replica = ProcessMember.kvd(folder.resolve("replica"))) {
            voter.with(program.shortLogFlags()).start();
            for (int n = 0; n < 150; n++) {
                voter.etcdctl().succeed("put", "key", n);
            }
            replica.advertise(ports.reserveUrl());
            replica.with("--name=r1", "--initial-cluster=", "--replica", "--join",
                    voter.clientUrl());

            for (int start = 0; start < 2; start++) {
                replica.kill();
                replica.launch().process().awaitLine("the leader has not reached this member");
                Await.until("the replica is listed", () -> status(voter).contains("r1"));
                String status = status(voter);
                assertTrue(status.contains("Its log says what it waits for"), status);
                assertFalse(status.contains("TLS"), status);
            }
        }
    }

    private static String status(ProcessMember voter) throws IOException {
        return LinkedImage.BUILT.kvsh().run("--endpoints", voter.clientUrl(), "status").output();
    }
}
