package kv.member.service;

import com.google.protobuf.MessageLite;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.service.CallContext;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.member.call.TrackedCall;
import kv.member.call.traffic.CallStage;
import kv.member.loop.StallCheck;
import kv.store.range.ReadBudget;

/// Sends a response in pieces. Reads them on kvd-read while the stream is ready, and continues when
/// it is ready again, so no thread waits for a slow client. One thread at a time holds the
/// `producing` flag; only that thread reads pieces or ends the call.
///
/// @param <M> the message of a piece
final class PieceSending<M extends MessageLite> implements StallCheck.Response {

    private final CallContext call;
    private final ReplyStream<M> reply;
    private final ReadPool pool;
    private final Pieces<M> pieces;
    private final AtomicBoolean producing = new AtomicBoolean();
    private volatile long sentPieces;
    private boolean ended;

    /// @param pieces closed at the end
    PieceSending(CallContext call, ReplyStream<M> reply, ReadPool pool, Pieces<M> pieces) {
        this.call = call;
        this.reply = reply;
        this.pool = pool;
        this.pieces = pieces;
    }

    /// Sends the response to a unary call in pieces, or at once if the caller needs it whole.
    ///
    /// @param open completes the call for a response in parts, see [Reply#inParts]
    /// @param whole completes the call if `open` did not
    /// @param pieces closed in any case
    static <M extends MessageLite> void unary(CallContext call, ReadPool pool, Pieces<M> pieces,
            Supplier<Optional<ReplyStream<M>>> open, Runnable whole) {
        Optional<ReplyStream<M>> stream = Optional.empty();
        try {
            stream = open.get();
            stream.ifPresentOrElse(
                    reply -> new PieceSending<>(call, reply, pool, pieces).start(), whole);
        } finally {
            if (stream.isEmpty()) {
                pieces.close();
            }
        }
    }

    /// Begins to send. Any thread.
    void start() {
        pool.stalls().add(this);
        call.onCancel(this::resume);
        reply.onReady(this::resume);
        resume();
    }

    @Override
    public long sentPieces() {
        return sentPieces;
    }

    /// Ends the call if it waits for its client, because the pieces may hold memory that other
    /// reads need.
    @Override
    public void stalled() {
        if (!reply.ready() && producing.compareAndSet(false, true)) {
            pool.run(() -> fail(new KvException(StatusCode.DEADLINE_EXCEEDED,
                    "kvd: the client has read nothing of the response for a minute;"
                            + " read faster, or request fewer keys")), this::fail);
        }
    }

    /// Continues if the stream is ready. Called when it becomes ready again, when the call is
    /// cancelled, and after each piece.
    private void resume() {
        if ((call.cancelled() || reply.ready()) && producing.compareAndSet(false, true)) {
            pool.memory().readPiece(call, pieces.lane(), this::produce, this::fail);
        }
    }

    /// Sends one piece. The next one is queued behind the reads of other clients, because otherwise
    /// a client that reads fast would occupy the thread until the end of the range.
    private void produce(ReadBudget budget) {
        if (reply.ready()) {
            send(budget);
        }
        if (!ended) {
            TrackedCall.of(call).stages().enter(CallStage.SENDING);
            producing.set(false);
            resume();
        }
    }

    private void send(ReadBudget budget) {
        int roomBytes = Math.min(reply.roomBytes(), pool.memory().maxPartBytes());
        if (roomBytes == 0) {
            throw new KvException(StatusCode.RESOURCE_EXHAUSTED, "kvd: too many clients have not"
                    + " received their responses; try again, or request fewer keys");
        }
        reply.nextEncoded(pieces.next(roomBytes, budget));
        sentPieces++;
        if (pieces.done()) {
            end();
            reply.complete();
        }
    }

    private void fail(KvException refusal) {
        end();
        reply.fail(pieces.explain(refusal));
    }

    /// Closes the pieces. The caller never releases the `producing` flag, so no other thread can
    /// use them afterwards.
    private void end() {
        if (!ended) {
            ended = true;
            pool.stalls().remove(this);
            pieces.close();
        }
    }
}
