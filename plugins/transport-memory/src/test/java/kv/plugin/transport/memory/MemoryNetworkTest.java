package kv.plugin.transport.memory;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.SimpleChannelInboundHandler;
import java.io.ByteArrayOutputStream;
import java.net.BindException;
import java.net.ConnectException;
import java.net.URI;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import kv.transport.netty.EventLoops;
import kv.transport.netty.NettyTransport;
import kv.transport.netty.Transports;
import kv.transport.peer.client.Dialer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MemoryNetworkTest {

    private final EventLoops loops = EventLoops.open(2);
    private final MemoryNetwork network = new MemoryNetwork();
    private final BlockingQueue<Channel> accepted = new LinkedBlockingQueue<>();

    @AfterEach
    void stop() {
        loops.close();
    }

    /// Listens on the node's name. Its connections read nothing until the test lets them.
    private ChannelFuture listen(MemoryNetwork in, String node) {
        NettyTransport transport = in.transport(node);
        var bootstrap = new ServerBootstrap().group(loops.group())
                .childOption(ChannelOption.AUTO_READ, false)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        accepted.add(channel);
                    }
                });
        transport.configure(bootstrap, loops);
        return bootstrap.bind(transport.endpoint(URI.create("memory://" + node)).address())
                .awaitUninterruptibly();
    }

    private Channel dial(String from, String to) {
        return new Dialer(loops, 5_000).over(Transports.of(List.of(network.transport(from))))
                .dial(URI.create("memory://" + to)).join();
    }

    private void assertRefused(String from, String to) {
        assertInstanceOf(ConnectException.class,
                assertThrows(CompletionException.class, () -> dial(from, to)).getCause());
    }

    @Test
    void aSlowReaderHoldsTheWriterBackAndGetsEverythingBeforeTheEnd() throws Exception {
        listen(network, "a");
        byte[] sent = new byte[5_000_001];
        new Random(1).nextBytes(sent);
        Channel caller = dial("b", "a");
        ChannelFuture written = caller.writeAndFlush(Unpooled.wrappedBuffer(sent));
        written.addListener(future -> caller.close());
        caller.eventLoop().submit(() -> { }).sync();
        assertFalse(written.isDone());

        var received = new ByteArrayOutputStream();
        Channel reader = accepted.take();
        reader.pipeline().addLast(new SimpleChannelInboundHandler<ByteBuf>() {
            @Override
            protected void channelRead0(ChannelHandlerContext ctx, ByteBuf bytes) {
                received.writeBytes(ByteBufUtil.getBytes(bytes));
            }
        });
        reader.config().setAutoRead(true);
        reader.closeFuture().sync();
        assertArrayEquals(sent, received.toByteArray());
    }

    @Test
    void aCutEndsAndRefusesTheConnectionsOfOneNodeInBothDirections() throws Exception {
        List.of("a", "b").forEach(node -> listen(network, node));
        List<Channel> ends =
                List.of(dial("a", "b"), accepted.take(), dial("b", "a"), accepted.take());
        Channel others = dial("c", "b");

        network.cut("a");
        ends.forEach(end -> end.closeFuture().syncUninterruptibly());
        assertRefused("a", "b");
        assertRefused("b", "a");
        assertTrue(others.isActive());
        assertTrue(dial("a", "a").isActive());

        network.heal("a");
        assertTrue(dial("a", "b").isActive());
        assertTrue(dial("b", "a").isActive());
    }

    @Test
    void anAddressBelongsToOneListenerOfOneNetwork() {
        Channel first = listen(network, "a").channel();
        assertInstanceOf(BindException.class, listen(network, "a").cause());
        assertTrue(listen(new MemoryNetwork(), "a").isSuccess());
        assertEquals("a", dial("b", "a").remoteAddress().toString());

        first.close().syncUninterruptibly();
        assertRefused("b", "a");
        assertTrue(listen(network, "a").isSuccess());
    }
}
