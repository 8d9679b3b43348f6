package kv.integration.sick;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import kv.harness.Await;
import kv.harness.Cluster;
import kv.harness.Member;
import kv.harness.Rpc;
import kv.integration.program.PeerNetwork;

/// Cuts some directions of the links between members, so that the faulty member cannot serve.
final class BrokenLinks implements Sickness {

    private static final long READ_LIMIT_S = 3;

    private final PeerNetwork network = new PeerNetwork(new SplittableRandom(1));
    private final BiPredicate<String, String> ways;

    /// @param ways whether the link from the first named member to the second is cut
    BrokenLinks(BiPredicate<String, String> ways) {
        this.ways = ways;
    }

    @Override
    public void prepare(Cluster cluster, List<Member> sick) throws IOException {
        for (Member member : cluster.members()) {
            member.advertise(network.door(member.name(), member.listenUrl()));
        }
    }

    @Override
    public void started(Cluster cluster) {
        cluster.members().forEach(member -> network.introduce(member.id(), member.name()));
        // The network knows the sender only of connections that are opened from now on.
        network.heal(true);
    }

    @Override
    public void afflict(Cluster cluster, List<Member> sick) {
        try (var reader = new Rpc(sick.getFirst().clientUrl(), READ_LIMIT_S)) {
            reader.get("well");
            network.cut(ways);
            Await.pause(LENGTH.minusSeconds(READ_LIMIT_S).toMillis());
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
