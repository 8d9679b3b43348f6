package kv.integration.sick;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import kv.harness.Await;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.RpcClient;
import kv.integration.program.PeerNetwork;

/// Cuts some directions of the links between members, so that the faulty member cannot serve.
final class BrokenLinks implements GrayFailure {

    private static final long READ_TIMEOUT_SECONDS = 3;

    private final PeerNetwork network = new PeerNetwork(new SplittableRandom(1));
    private final BiPredicate<String, String> isLinkBroken;

    /// @param isLinkBroken whether the link from the first named member to the second is cut
    BrokenLinks(BiPredicate<String, String> isLinkBroken) {
        this.isLinkBroken = isLinkBroken;
    }

    @Override
    public void prepare(ProcessCluster cluster, List<ProcessMember> sick) throws IOException {
        for (ProcessMember member : cluster.members()) {
            member.advertise(network.door(member.name(), member.peerListenUrl()));
        }
    }

    @Override
    public void onClusterStart(ProcessCluster cluster) {
        cluster.members().forEach(member -> network.introduce(member.id(), member.name()));
        // The network knows the sender only of connections that are opened from now on.
        network.heal(true);
    }

    @Override
    public void inject(ProcessCluster cluster, List<ProcessMember> sick) {
        try (var reader = new RpcClient(sick.getFirst().clientUrl(), READ_TIMEOUT_SECONDS)) {
            reader.get("well");
            network.cut(isLinkBroken);
            Await.pause(DURATION.minusSeconds(READ_TIMEOUT_SECONDS).toMillis());
            assertThrows(StatusRuntimeException.class, () -> reader.get("well"),
                    "no effect: the sick member serves a linearizable read");
        }
        network.heal(false);
    }

    @Override
    public void close() {
        network.close();
    }
}
