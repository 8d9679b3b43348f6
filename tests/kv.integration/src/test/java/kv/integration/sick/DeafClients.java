package kv.integration.sick;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import kv.harness.Cluster;
import kv.harness.Member;
import kv.harness.Rpc;
import kv.integration.program.PeerNetwork;

/// At each member, a client watches large values many times and never reads its socket.
final class DeafClients implements Sickness {

    private static final int WATCHES = 20;
    /// Minimum number of large writes. Their watch events are 50 MB for each client, which is far
    /// more than socket buffers hold.
    private static final int LEAST_WRITES = 20;
    /// The HTTP/2 flow-control window, so large that the socket fills up before the window does.
    private static final int WINDOW_BYTES = 1 << 30;

    private final PeerNetwork network = new PeerNetwork(new SplittableRandom(1));
    private final List<Rpc> clients = new ArrayList<>();
    private final List<Watch> watches = new ArrayList<>();

    @Override
    public void started(Cluster cluster) throws IOException {
        for (Member member : cluster.members()) {
            URI door = network.door(member.name(), member.clientUrl());
            clients.add(new Rpc(NettyChannelBuilder.forAddress(door.getHost(), door.getPort())
                    .usePlaintext().flowControlWindow(WINDOW_BYTES).build(), LENGTH.toSeconds()));
            for (int i = 0; i < WATCHES; i++) {
                watches.add(new Watch(clients.getLast(), Ballast.PREFIX));
            }
        }
    }

    @Override
    public void afflict(Cluster cluster, List<Member> sick) {
        network.cut((from, _) -> !from.isEmpty());
        int written = Ballast.write(cluster.member(2), false);
        assertTrue(written >= LEAST_WRITES, "no effect: only " + written + " large writes");
        assertTrue(watches.stream().allMatch(watch -> watch.keys().isEmpty()),
                "no effect: a client has read events");
        close();
    }

    @Override
    public void close() {
        clients.forEach(Rpc::close);
        network.close();
    }
}
