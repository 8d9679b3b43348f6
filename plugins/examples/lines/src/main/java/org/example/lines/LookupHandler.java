package org.example.lines;

import com.google.protobuf.ByteString;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.Reply;

/// Serves the request of one connection. It runs on an event loop, so it never waits.
final class LookupHandler extends SimpleChannelInboundHandler<ByteBuf>
        implements Reply<RangeResponse> {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final KvService keys;
    private final Channel channel;
    private boolean requestReceived;

    LookupHandler(KvService keys, Channel channel) {
        this.keys = keys;
        this.channel = channel;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf line) {
        if (requestReceived) {
            return;
        }
        requestReceived = true;
        String[] words = line.toString(StandardCharsets.UTF_8).split(" ", 3);
        // The service checks the token and its rights, as it does for any other client.
        ClientCall call = ClientCall.within(TIMEOUT)
                .with(words.length == 3 ? Map.of("token", words[2]) : Map.of());
        keys.range(call,
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(words[1])).build(), this);
    }

    @Override
    public void complete(RangeResponse response) {
        respond(response.getKvsCount() == 0
                ? "missing" : "value " + response.getKvs(0).getValue().toStringUtf8());
    }

    @Override
    public void fail(KvException refusal) {
        respond("error " + refusal.getMessage());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        channel.close();
    }

    private void respond(String line) {
        channel.writeAndFlush(Unpooled.copiedBuffer(line + "\n", StandardCharsets.UTF_8))
                .addListener(ChannelFutureListener.CLOSE);
    }
}
