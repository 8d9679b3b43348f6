package kv.transport.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import kv.api.spi.memory.MemoryBudget;
import kv.api.spi.memory.MemoryBudget.Reservation;
import kv.transport.netty.ReadGate;
import kv.transport.netty.Stall;

/// Reserves memory for a large HTTP request or WebSocket message, and pauses reading until the
/// memory is granted. It precedes the codec in the pipeline, because it must see bytes, not
/// requests. Confined to the channel's event loop.
final class RequestMemory extends ChannelInboundHandlerAdapter {

    private static final System.Logger LOG = System.getLogger(RequestMemory.class.getName());

    private final MemoryBudget requests;
    private final int maxBodyBytes;
    private final RequestClock clock;
    private final Stall stall = new Stall();
    private ChannelHandlerContext ctx;
    /// The bytes read since the last request was passed to its handler.
    private long readBytes;
    /// The length of the arriving body; -1 if it is not known.
    private long announcedBytes = -1;
    /// The reservations of the request that is still arriving, and of the request that its handler
    /// has taken but not yet answered. Each is null for a small request.
    private Reservation arrivingReservation;
    private Reservation takenReservation;
    private boolean waitingForMemory;
    private Runnable whenGranted = () -> { };
    private Future<?> stallTimer;

    RequestMemory(MemoryBudget requests, int maxBodyBytes, RequestClock clock) {
        this.requests = requests;
        this.maxBodyBytes = maxBodyBytes;
        this.clock = clock;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        ctx = context;
    }

    /// Called when the header fields of a request have arrived.
    void onHeaders(long bodyBytes) {
        announcedBytes = Math.min(bodyBytes, maxBodyBytes);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        int bytes = ((ByteBuf) message).readableBytes();
        readBytes += bytes;
        stall.moved(bytes);
        context.fireChannelRead(message);
        if (readBytes > MemoryBudget.FREE_BYTES && arrivingReservation == null
                && !context.isRemoved()) {
            reserve(HttpSite.requestBytes(announcedBytes < 0 ? maxBodyBytes : announcedBytes));
        }
    }

    private void reserve(long bytes) {
        Reservation made = requests.reservation(this);
        arrivingReservation = made;
        stallTimer =
                ctx.executor().scheduleWithFixedDelay(this::checkStall, 1, 1, TimeUnit.SECONDS);
        if (!made.tryGrow(bytes)) {
            setWaiting(true);
            made.await(bytes, ctx.executor(), () -> {
                if (arrivingReservation == made) {
                    setWaiting(false);
                    whenGranted.run();
                }
            });
        }
    }

    private void setWaiting(boolean now) {
        boolean changes = waitingForMemory != now;
        waitingForMemory = now;
        if (changes && ctx.channel().isActive()) {
            clock.suspend(now);
            ReadGate.of(ctx.channel()).awaitMemory(now);
        }
    }

    private void checkStall() {
        if (stall.tick(!waitingForMemory && requests.scarce())) {
            LOG.log(System.Logger.Level.WARNING, "closed the connection of "
                    + ctx.channel().remoteAddress() + ", whose request has stalled while other"
                    + " clients wait for memory");
            ctx.close();
        }
    }

    /// Whether memory is reserved for a fully received request. Reserves it now if the request has
    /// arrived in a single read.
    ///
    /// @param granted runs when the memory is granted, if the result is false
    boolean admits(int bodyBytes, Runnable granted) {
        if (arrivingReservation == null && bodyBytes > MemoryBudget.FREE_BYTES) {
            reserve(HttpSite.requestBytes(bodyBytes));
        }
        whenGranted = granted;
        return !waitingForMemory;
    }

    /// Called when an admitted request goes to its handler.
    void onDispatch(int bodyBytes) {
        releaseTaken();
        readBytes = 0;
        announcedBytes = -1;
        if (arrivingReservation != null) {
            stallTimer.cancel(false);
            takenReservation = arrivingReservation;
            arrivingReservation = null;
            takenReservation.resize(HttpSite.requestBytes(bodyBytes));
        }
    }

    /// Releases the memory of the request that its handler has taken. Called when the response
    /// begins.
    void releaseTaken() {
        if (takenReservation != null) {
            takenReservation.close();
            takenReservation = null;
        }
    }

    /// Releases the memory of the request that its handler has taken after a delay, because a
    /// WebSocket message may never get a response.
    void scheduleRelease() {
        if (takenReservation != null) {
            ctx.executor().schedule(takenReservation::close, Stall.LIMIT_S, TimeUnit.SECONDS);
        }
    }

    /// Called at the end of a message or control frame of a WebSocket. Unless memory is reserved
    /// for them, the bytes read so far must not count towards the size of the next message.
    void resetReadBytes() {
        if (arrivingReservation == null) {
            readBytes = 0;
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        releaseTaken();
        if (arrivingReservation != null) {
            stallTimer.cancel(false);
            arrivingReservation.close();
            arrivingReservation = null;
            setWaiting(false);
        }
    }
}
