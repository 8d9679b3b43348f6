package kv.transport.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.memory.MemoryBudget;
import kv.api.spi.memory.MemoryBudget.Reservation;
import kv.transport.netty.ReadGate;
import kv.transport.netty.Stall;
import kv.transport.netty.Tally;

/// Reserves memory for a large HTTP request or WebSocket message, and pauses reading until the
/// memory is granted. It precedes the codec in the pipeline, because it must see bytes, not
/// requests. Confined to the channel's event loop.
///
/// Whatever the connection holds without a reservation counts in the memory for unread requests:
/// header fields, queued requests, and the beginning of a request that waits. Reads are small until
/// the memory is granted, so a request of the usual kind waits without being counted.
final class RequestMemory extends ChannelInboundHandlerAdapter {

    private static final System.Logger LOG = System.getLogger(RequestMemory.class.getName());

    private static final int SMALL_READ_BYTES = MemoryBudget.FREE_BYTES;
    /// What a connection may hold without counting it: a head with a token, and two small reads.
    private static final int UNREAD_STEP_BYTES = 12 << 10;

    private final MemoryBudget requests;
    private final Tally unread;
    private final int maxBodyBytes;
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
    /// The bytes of the request that waits for memory; -1 if none waits.
    private long waitingBytes = -1;
    private Runnable whenGranted = () -> { };
    private Future<?> stallTimer;

    RequestMemory(ClientMemory memory, int maxBodyBytes) {
        requests = memory.requests();
        unread = new Tally(memory.unread(), UNREAD_STEP_BYTES);
        this.maxBodyBytes = maxBodyBytes;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        ctx = context;
        ReadGate.of(ctx.channel()).countQueued(this::hold);
        limitReads(true);
    }

    private void limitReads(boolean small) {
        ReadGate gate = ReadGate.of(ctx.channel());
        if (gate != null) { // a closed channel has no handlers
            gate.limitReads(small ? SMALL_READ_BYTES : Integer.MAX_VALUE);
        }
    }

    /// Counts memory that the connection holds without a reservation; a negative change frees it.
    ///
    /// @return false if it has grown although there is no room, so that the request must be refused
    boolean hold(long change) {
        if (!ctx.isRemoved()) {
            unread.add(change);
        }
        return change <= 0 || !unread.blocks();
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
        if (waitsForMemory()) {
            long change = readBytes - waitingBytes;
            waitingBytes = readBytes;
            if (!hold(change)) {
                refuseWaiting();
            }
        }
    }

    private void refuseWaiting() {
        if (RequestAggregator.awaitsBody(ctx.channel())) {
            releaseArriving();
            RequestAggregator.refuseBody(ctx.channel());
        } else {
            ctx.close();
        }
    }

    private boolean waitsForMemory() {
        return waitingBytes >= 0;
    }

    private void reserve(long bytes) {
        Reservation made = requests.reservation(this);
        arrivingReservation = made;
        stallTimer =
                ctx.executor().scheduleWithFixedDelay(this::checkStall, 1, 1, TimeUnit.SECONDS);
        if (made.tryGrow(bytes)) {
            limitReads(false);
        } else {
            setWaiting(true);
            made.await(bytes, ctx.executor(), () -> {
                if (arrivingReservation == made) {
                    limitReads(false);
                    setWaiting(false);
                    whenGranted.run();
                }
            });
        }
    }

    private void setWaiting(boolean now) {
        if (waitsForMemory() == now) {
            return;
        }
        hold(-Math.max(0, waitingBytes));
        waitingBytes = now ? 0 : -1;
        if (ctx.channel().isActive()) {
            ctx.pipeline().get(RequestClock.class).suspend(now);
            ReadGate.of(ctx.channel()).awaitMemory(now);
        }
    }

    private void checkStall() {
        if (stall.tick(!waitsForMemory() && requests.scarce())) {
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
        return !waitsForMemory();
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
            limitReads(true);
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
        releaseArriving();
        unread.add(-unread.bytes());
        limitReads(false);
    }

    private void releaseArriving() {
        if (arrivingReservation != null) {
            stallTimer.cancel(false);
            arrivingReservation.close();
            arrivingReservation = null;
            setWaiting(false);
        }
    }
}
