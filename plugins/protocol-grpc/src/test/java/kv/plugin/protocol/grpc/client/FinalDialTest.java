package kv.plugin.protocol.grpc.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FinalDialTest {

    private static final SocketAddress FIRST = InetSocketAddress.createUnresolved("first", 1);
    private static final SocketAddress SECOND = InetSocketAddress.createUnresolved("second", 1);

    private final FinalDial finalDial = new FinalDial();
    private final List<SocketAddress> dialed = new ArrayList<>();

    @Test
    void endsAtTheAddressThatHasAServer() {
        assertNull(dialAll(Set.of(FIRST)));
        assertEquals(List.of(FIRST, SECOND, FIRST), dialed);
    }

    @Test
    void dialsNoAddressTwiceOnceTheServerIsGone() {
        dialAll(Set.of(FIRST));
        assertEquals("refused " + SECOND, dialAll(Set.of()).getMessage());
        assertEquals(List.of(FIRST, SECOND), dialed);
    }

    /// Tries all addresses, as gRPC does if every handshake fails.
    ///
    /// @return the failure of the last dial; null if it has connected
    private Throwable dialAll(Set<SocketAddress> servers) {
        dialed.clear();
        Throwable failure = null;
        for (SocketAddress address : FinalDial.withPlaceholder(List.of(FIRST, SECOND))) {
            failure = new EmbeddedChannel(network(servers), finalDial).connect(address).cause();
        }
        return failure;
    }

    private ChannelHandler network(Set<SocketAddress> servers) {
        return new ChannelOutboundHandlerAdapter() {
            @Override
            public void connect(ChannelHandlerContext context, SocketAddress remote,
                    SocketAddress local, ChannelPromise promise) throws ConnectException {
                dialed.add(remote);
                if (!servers.contains(remote)) {
                    throw new ConnectException("refused " + remote);
                }
                promise.setSuccess();
            }
        };
    }
}
