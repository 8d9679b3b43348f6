package kv.transport;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.ChannelConfig;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.URI;
import kv.api.spi.metrics.MetricRegistry;
import kv.transport.netty.ConnectionMemory;
import kv.transport.netty.TcpTransport;
import org.junit.jupiter.api.Test;

class ConnectionLimiterTest {

    private final EmbeddedChannel first = new EmbeddedChannel();

    private static ConnectionLimiter two() {
        return new ConnectionLimiter(new ListenerConfig("client", URI.create("http://127.0.0.1:0"),
                new TcpTransport(), ConnectionLimits.standard().withMaxConnections(2)),
                MetricRegistry.none(), new ConnectionMemory());
    }

    /// A server channel for which the first connection closes on another event loop just before
    /// accepting is paused.
    private final class Busy extends EmbeddedChannel {

        private final ChannelConfig racing = new DefaultChannelConfig(this) {
            @Override
            public ChannelConfig setAutoRead(boolean accepts) {
                if (!accepts) {
                    first.close();
                }
                return super.setAutoRead(accepts);
            }
        };

        Busy() {
            super(two());
        }

        @Override
        public ChannelConfig config() {
            // The superclass constructor calls this method before `racing` is set.
            return racing == null ? super.config() : racing;
        }
    }

    @Test
    void continuesAcceptingWhenAConnectionClosesAtTheLimit() {
        var listener = new Busy();
        listener.writeInbound(first, new EmbeddedChannel());
        assertTrue(listener.config().isAutoRead());
        listener.writeInbound(new EmbeddedChannel());
        assertFalse(listener.config().isAutoRead());
    }
}
