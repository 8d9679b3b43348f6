package kv.integration.sick;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.RpcClient;
import kv.integration.program.PeerNetwork;

/// At each member, a client watches large values many times and never reads its socket.
final class NonReadingClients implements GrayFailure {

    private static final int WATCHES_PER_CLIENT = 20;
    /// Minimum number of large writes. Their watch events are 50 MB for each client, which is far
    /// more than socket buffers hold.
    private static final int MIN_WRITE_COUNT = 20;
    /// The HTTP/2 flow-control window, so large that the socket fills up before the window does.
    private static final int WINDOW_BYTES = 1 << 30;

    private final PeerNetwork network = new PeerNetwork(new SplittableRandom(1));
    private final List<RpcClient> clients = new ArrayList<>();
    private final List<PrefixWatch> watches = new ArrayList<>();

    @Override
    public void onClusterStart(ProcessCluster cluster) throws IOException {
        for (ProcessMember member : cluster.members()) {
            URI door = network.door(member.name(), member.clientUrl());
            clients.add(new RpcClient(NettyChannelBuilder.forAddress(door.getHost(), door.getPort())
                    .usePlaintext().flowControlWindow(WINDOW_BYTES).build(), DURATION.toSeconds()));
            for (int i = 0; i < WATCHES_PER_CLIENT; i++) {
                watches.add(new PrefixWatch(clients.getLast(), LargeWrites.PREFIX));
            }
        }
    }

    @Override
    public void inject(ProcessCluster cluster, List<ProcessMember> sick) {
        network.cut((from, _) -> !from.isEmpty());
        int written = LargeWrites.write(cluster.member(2), false);
        assertTrue(written >= MIN_WRITE_COUNT, "no effect: only " + written + " large writes");
        assertTrue(watches.stream().allMatch(watch -> watch.keys().isEmpty()),
                "no effect: a client has read events");
        close();
    }

    @Override
    public void close() {
        clients.forEach(RpcClient::close);
        network.close();
    }
}
