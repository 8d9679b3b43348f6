package kv.transport.http;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import kv.transport.netty.IdleMark;

/// Closes a connection whose request does not arrive completely in time (slow loris), or that has
/// been idle too long. It precedes the codec in the pipeline, because it must see bytes, not
/// requests. Confined to the channel's event loop.
final class RequestClock extends ChannelInboundHandlerAdapter {

    private enum Phase { IDLE, RECEIVING, ANSWERING }

    private final HttpConfig config;
    private final HttpCounts counts;
    private Phase phase = Phase.IDLE;
    private ScheduledFuture<?> alarm;
    private ChannelHandlerContext ctx;

    RequestClock(HttpConfig config, HttpCounts counts) {
        this.config = config;
        this.counts = counts;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        this.ctx = ctx;
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        disarm();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        if (phase == Phase.IDLE) {
            requestBegan();
        }
        ctx.fireChannelRead(message);
    }

    /// Starts the time limit of a request, or of a message of a WebSocket.
    void requestBegan() {
        phase = Phase.RECEIVING;
        arm(config.requestMs(), counts::requestExpired);
    }

    /// Stops the time limit of a request while it waits for memory, and then starts it again.
    void suspend(boolean waits) {
        if (phase == Phase.RECEIVING && waits) {
            disarm();
        } else if (phase == Phase.RECEIVING) {
            requestBegan();
        }
    }

    /// Called when a complete request has arrived. Stops the time limit, which does not apply to
    /// the response.
    void requestArrived() {
        phase = Phase.ANSWERING;
        disarm();
    }

    /// Called when the connection changes to another protocol. Removes all time limits.
    void stop() {
        phase = Phase.ANSWERING;
        disarm();
    }

    /// Called between the messages of a WebSocket, which may be idle for any time.
    void awaitMessage() {
        phase = Phase.IDLE;
        disarm();
    }

    /// Called when every request of the connection has been answered. Starts the idle time.
    ///
    /// @param sent completes when the last response has been sent, which a slow client delays
    void answered(ChannelFuture sent) {
        phase = Phase.IDLE;
        arm(config.idleMs(), counts::idleExpired);
        ScheduledFuture<?> idle = alarm;
        sent.addListener(future -> {
            if (alarm == idle) {
                IdleMark.set(ctx.channel());
            }
        });
    }

    private void arm(long afterMs, Runnable count) {
        disarm();
        alarm = ctx.executor().schedule(() -> {
            count.run();
            ctx.close();
        }, afterMs, TimeUnit.MILLISECONDS);
    }

    private void disarm() {
        IdleMark.clear(ctx.channel());
        if (alarm != null) {
            alarm.cancel(false);
            alarm = null;
        }
    }
}
