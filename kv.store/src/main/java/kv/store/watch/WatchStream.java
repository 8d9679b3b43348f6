package kv.store.watch;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.ReplyStream;
import kv.store.range.Interval;
import kv.store.watch.event.EventsResponse;
import kv.store.watch.event.Selection;
import kv.store.watch.ranges.WatchedKeys;

/// One client's watch stream, with its watchers and the responses that the client has not accepted
/// yet. Confined to its hub's event loop.
///
/// Responses are sent in order. If the client applies backpressure, or previous key-value pairs are
/// being read from disk, responses are queued here up to a limit. Above the limit the watchers fall
/// behind, and only their next revisions are kept.
public final class WatchStream {

    private static final int QUEUED_RESPONSES = 128;
    private static final int QUEUED_PER_WATCHER = 2;
    private static final long QUEUED_BYTES = 4L << 20;
    private static final long CATCH_UP_BYTES = 256L << 10;
    /// Maximum size in bytes of a response's fields before the events.
    private static final int RESPONSE_HEAD_BYTES = 128;
    /// Memory of a watcher without its keys.
    private static final int WATCHER_BYTES = 100;
    private static final long NO_WATCHER = -1;
    private static final String EMPTY_RANGE = "mvcc: watcher range is empty";
    private static final String DUPLICATE_ID =
            "mvcc: duplicate watch ID provided on the WatchStream";

    private final WatchHub hub;
    private final ReplyStream<WatchResponse> reply;
    private final BooleanSupplier takesEvents;
    private final StreamAccess access;
    private final StreamWatchers watchers;
    private final ArrayDeque<Outgoing> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private long nextId;
    private boolean catchUpQueued;
    private boolean closed;
    private final StreamTimes times;
    private final WatchSendPermit turn;

    WatchStream(WatchHub hub, ReplyStream<WatchResponse> reply, BooleanSupplier takesEvents,
            long number, String holder, Supplier<ReadRights> rights) {
        this.hub = hub;
        this.reply = reply;
        this.takesEvents = takesEvents;
        access = new StreamAccess(this, rights);
        watchers = new StreamWatchers(hub.table(), this, number, holder);
        times = new StreamTimes(hub, this, hub.limits().progressNs(), number);
        turn = new WatchSendPermit(hub, this::drain);
        reply.onReady(this::drain);
    }

    /// Creates a watcher, or responds with the reason why that is not possible.
    ///
    /// @param wantedId the watch id that the client requests; 0 lets the server choose one
    public void create(long wantedId, WatchOptions options) {
        access.endIfLoginEnded();
        if (closed) {
            return;
        }
        if (options.startRevision() < 0) {
            refuse(ErrorCode.COMPACTED.text());
        } else if (options.interval().empty()) {
            refuse(EMPTY_RANGE);
        } else if (wantedId != 0 && watchers.find(wantedId) != null) {
            refuse(DUPLICATE_ID);
        } else if (!hub.limits().watchers().tryTake(watchers.holder(),
                WATCHER_BYTES + WatchedKeys.sizeBytes(options.interval()))) {
            refuse(hub.limits().watchers().refusalText());
        } else {
            add(wantedId == 0 ? freeId() : wantedId, options);
        }
    }

    private long freeId() {
        while (watchers.find(nextId) != null) {
            nextId++;
        }
        return nextId++;
    }

    /// Responds that a watcher was not created.
    public void refuse(String reason) {
        access.endIfLoginEnded();
        if (closed) {
            return;
        }
        respond(hub.response().setWatchId(NO_WATCHER).setCreated(true).setCanceled(true)
                .setCancelReason(reason));
    }

    private void add(long id, WatchOptions options) {
        long revision = hub.register(options);
        long start = options.startRevision() == 0 ? revision + 1 : options.startRevision();
        Watcher watcher = watchers.add(id, options, start);
        respond(hub.responseAtHubRevision().setWatchId(id).setCreated(true));
        if (closed) {
            removeAll(); // a response has ended the stream, maybe before the watcher was added
            return;
        }
        hub.admit(watcher);
        access.refresh(); // a hub without watchers was not told about changes of users
        if (options.progress()) {
            times.reportProgress();
        }
    }

    /// Cancels a watcher. An unknown id gets no response.
    public void cancel(long id) {
        Watcher watcher = watchers.find(id);
        if (watcher != null) {
            remove(watcher);
            respond(hub.response().setWatchId(id).setCanceled(true));
        }
    }

    /// Cancels a watcher whose client may no longer read its keys. The response has the revision up
    /// to which the watcher has got all events.
    void deny(Watcher watcher) {
        long reached = Math.min(watcher.next() - 1, hub.revision());
        remove(watcher);
        canceled(watcher, WatchResponse.newBuilder().setHeader(hub.header(reached))
                .setCancelReason(reason(new KvException(ErrorCode.PERMISSION_DENIED))));
    }

    /// Returns an error as the reason of a cancellation. It has the format of Go's gRPC library,
    /// because clients search for that text.
    public static String reason(KvException refusal) {
        String code = Arrays.stream(refusal.status().name().split("_"))
                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
        return "rpc error: code = " + code + " desc = " + refusal.getMessage();
    }

    private void removeAll() {
        while (watchers.size() > 0) {
            remove(watchers.first());
        }
    }

    private void remove(Watcher watcher) {
        hub.limits().watchers().release(
                watchers.holder(), WATCHER_BYTES + hub.table().keys.sizeBytes(watcher.slot()));
        hub.unregister(watcher);
        access.onRemove(watcher);
        watchers.remove(watcher);
    }

    /// Responds with the store's revision when every watcher has received all events up to it.
    public void progress() {
        if (closed) {
            return;
        }
        hub.deliverAll();
        if (!settleProgress()) {
            hub.awaitProgress(this);
        }
    }

    /// Responds to a progress request. As in etcd, there is no response without watchers, or if one
    /// is canceled or begins in the future.
    ///
    /// @return false if the response must wait for watchers that are catching up
    boolean settleProgress() {
        if (closed || watchers.size() == 0) {
            return true;
        }
        if (watchers.anyBehind()) {
            return false;
        }
        for (var watcher = watchers.first(); watcher != null; watcher = watchers.after(watcher)) {
            if (!upToDate(watcher)) {
                return watcher.state() != Watcher.State.CATCHING_UP;
            }
        }
        respond(hub.responseAtHubRevision().setWatchId(NO_WATCHER));
        return true;
    }

    /// Sends a progress notification to each watcher that has requested them and has received
    /// nothing since the last one.
    void reportQuiet() {
        hub.deliverAll();
        for (var watcher = watchers.first(); watcher != null; watcher = watchers.after(watcher)) {
            if (watcher.has(Watcher.Flag.PROGRESS) && watcher.takeQuiet() && upToDate(watcher)) {
                respond(hub.responseAtHubRevision().setWatchId(watcher.id()));
            }
        }
    }

    /// Tells a synced watcher up to which revision it has all events, unless its client knows that.
    /// Some clients resume at the reported revision, and would get an event of that revision twice.
    void reportProgress(Watcher watcher) {
        watcher.skipTo(hub.revision() + 1);
        if (upToDate(watcher) && !watcher.has(Watcher.Flag.CLIENT_KNOWS_NEXT)) {
            watcher.set(Watcher.Flag.CLIENT_KNOWS_NEXT, true);
            respond(hub.responseAtHubRevision().setWatchId(watcher.id()));
        }
    }

    /// Whether a response without events would not have to wait for the client.
    boolean takesReport() {
        return waiting.isEmpty() ? ready() : waitsOnlyForDisk() && hasRoom();
    }

    /// A ready client gets each queued response as soon as its previous pairs are read.
    private boolean waitsOnlyForDisk() {
        return ready() && !waiting.isEmpty() && waiting.peek().needsDisk();
    }

    /// The memory that is left for the queued responses of all streams.
    long freeQueueBytes() {
        return hub.limits().waitingBytes() - hub.counts().waitingBytes();
    }

    StreamWatchers watchers() {
        return watchers;
    }

    StreamAccess access() {
        return access;
    }

    private boolean upToDate(Watcher watcher) {
        return watcher.state() == Watcher.State.SYNCED
                && watcher.startRevision() <= hub.revision();
    }

    /// Ends the stream and its watchers. Nothing more is sent.
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        times.stop();
        turn.close();
        removeAll();
        waiting.forEach(response -> account(response, -1));
        waiting.clear();
        hub.closed(this);
    }

    /// The number of watchers.
    public int size() {
        return watchers.size();
    }

    /// Passes on the keys of every `step`-th watcher, after skipping some.
    ///
    /// @return how many must be skipped in the next stream, to keep the step
    public int sample(int skip, int step, Consumer<Interval> keys) {
        int left = skip;
        for (var watcher = watchers.first(); watcher != null; watcher = watchers.after(watcher)) {
            if (left-- == 0) {
                keys.accept(hub.table().keys.interval(watcher.slot()));
                left = step - 1;
            }
        }
        return left;
    }

    WatchHub hub() {
        return hub;
    }

    /// Whether another response may be queued. If the queued responses of all streams exceed their
    /// share of the heap, responses are no longer queued but only sent to clients that are ready.
    public boolean hasRoom() {
        return waiting.size() < QUEUED_RESPONSES + QUEUED_PER_WATCHER * watchers.size()
                && waitingBytes < QUEUED_BYTES
                && (freeQueueBytes() > 0 || ready());
    }

    private boolean ready() {
        return reply.ready() && !turn.isWaiting();
    }

    /// Whether the client is ready and few responses are queued, so that watchers may catch up.
    private boolean canCatchUp() {
        if (waitsOnlyForDisk() && freeQueueBytes() <= 0) {
            return false; // the events could neither be sent nor be queued
        }
        return ready() && waiting.size() <= (QUEUED_RESPONSES + watchers.size()) / 2
                && waitingBytes <= CATCH_UP_BYTES && takesEvents.getAsBoolean();
    }

    /// Sends the events of one watcher. Each response contains whole revisions and stays below the
    /// size limit, unless a single revision is larger.
    ///
    /// @return the first revision for which there was no room; 0 if all were sent or queued
    long send(Watcher watcher, Selection events, EncodedHeaders headers) {
        if (events.lacksPrevs()) {
            events.diskRead().whenComplete((done, failure) ->
                    hub.execute(failure == null ? this::drain : this::onFailedRead));
        }
        for (int from = events.from(); from < events.to() && !closed;) {
            int to = endOfResponse(events, from);
            Selection part = events.part(from, to);
            if (!takesEvents.getAsBoolean() || !takes(part)) {
                return part.firstRevision();
            }
            hub.counts().sent(part.size());
            sendWhole(watcher, part, headers.of(part));
            from = to;
        }
        return 0;
    }

    /// Whether these events fit into the queues of all streams, or can be sent without queueing.
    private boolean takes(Selection events) {
        return freeQueueBytes() > 0
                || waiting.isEmpty() && reply.ready() && !events.lacksPrevs()
                        && turn.tryAcquire(RESPONSE_HEAD_BYTES + events.sizeBytes());
    }

    private int endOfResponse(Selection events, int from) {
        if (events.endOfRevision(from) == events.to()) {
            return events.to();
        }
        long size = RESPONSE_HEAD_BYTES;
        int end = from;
        while (end < events.to()) {
            int next = events.endOfRevision(end);
            for (int at = end; at < next; at++) {
                size += events.eventBytes(at);
            }
            if (end > from && size >= hub.limits().responseBytes()) {
                break;
            }
            end = next;
        }
        return end;
    }

    /// Sends one response. If it is large and the watcher allows it, it is split into fragments.
    private void sendWhole(Watcher watcher, Selection events, byte[] header) {
        int head = EventsResponse.headBytes(header, watcher.id());
        if (!watcher.has(Watcher.Flag.FRAGMENT) || events.size() < 2
                || head + events.sizeBytes() < hub.limits().fragmentBytes()) {
            push(new Outgoing(
                    null, EventsResponse.of(header, watcher.id(), false, events), watcher, true));
            return;
        }
        Selection own = events.detached();
        for (int from = own.from(); from < own.to();) {
            int to = endOfFragment(own, from, head);
            push(new Outgoing(null, EventsResponse.of(header, watcher.id(), to < own.to(),
                    own.part(from, to)), watcher, from == own.from()));
            from = to;
        }
    }

    private int endOfFragment(Selection events, int from, int head) {
        int size = head + EventsResponse.FRAGMENT_BYTES + events.eventBytes(from);
        int to = from + 1;
        while (to < events.to()) {
            size += events.eventBytes(to);
            if (size >= hub.limits().fragmentBytes()) {
                break;
            }
            to++;
        }
        return to;
    }

    private void respond(WatchResponse.Builder control) {
        push(Outgoing.control(control.build()));
    }

    private void push(Outgoing response) {
        if (closed) {
            return;
        }
        if (waiting.isEmpty() && tryAdmit(response)) {
            transmit(response);
        } else {
            waiting.add(response.detached());
            account(response, 1);
            times.awaitClient();
        }
    }

    /// Whether a response can be sent now. If only memory is missing, the stream waits for that.
    private boolean tryAdmit(Outgoing response) {
        return reply.ready() && !response.lacksPrevs() && turn.tryAcquire(response.sizeBytes());
    }

    /// Sends a response. A failure ends the stream, because its client may have missed events.
    private void transmit(Outgoing response) {
        try {
            response.sendTo(reply);
            turn.onSent();
        } catch (RuntimeException failure) {
            hub.wake(); // the exception ends the delivery to the other streams
            fail("kvd: could not send a response");
            throw failure;
        }
    }

    private void account(Outgoing response, int sign) {
        long bytes = (long) sign * response.sizeBytes();
        waitingBytes += bytes;
        hub.counts().pending(sign * response.eventCount(), bytes);
    }

    /// Called when the client is ready for more responses, or previous pairs have been read.
    private void drain() {
        while (!waiting.isEmpty() && tryAdmit(waiting.peek())) {
            Outgoing response = waiting.poll();
            account(response, -1);
            transmit(response);
            times.clientListens();
        }
        hub.table().reports.onClientReady(this);
        requestCatchUp();
    }

    /// Called if previous pairs cannot be read, as when a snapshot has replaced the engine and the
    /// old engine was closed. The client resumes its watches after the last event that it has.
    private void onFailedRead() {
        if (!closed) {
            fail("kvd: could not read a previous key-value pair; watch again");
        }
    }

    private void fail(String message) {
        fail(new KvException(StatusCode.UNAVAILABLE, message));
    }

    void fail(KvException error) {
        close();
        reply.fail(error);
    }

    boolean isWaiting() {
        return !waiting.isEmpty();
    }

    /// Drops the queued events of a client that has accepted nothing for some time; its watchers
    /// fall behind. The remaining fragments of a partly sent response are kept, and so are
    /// `created` and `canceled` responses.
    void dropEvents() {
        if (turn.isWaiting() || waitsOnlyForDisk()) {
            return; // it is not the client that delays them
        }
        boolean begun = false;
        for (Iterator<Outgoing> responses = waiting.iterator(); responses.hasNext();) {
            Outgoing response = responses.next();
            begun |= response.whole();
            if (begun && (response.watcher() != null || response.progress())) {
                responses.remove();
                account(response, -1);
                dropped(response);
            }
        }
    }

    private void dropped(Outgoing response) {
        Watcher watcher = response.watcher();
        if (watcher != null && !watcher.gone() && watcher.state() != Watcher.State.CANCELED) {
            watcher.returnTo(response.events().events().firstRevision());
            hub.fallBehind(watcher);
            watcher.holdHistory(false);
        }
    }

    /// Lets a watcher that falls behind hold its history, until the client proves to be slow.
    void holdHistory(Watcher watcher) {
        if (!watchers.anyBehind()) {
            times.catchUpBegins();
        }
        watcher.holdHistory(true);
    }

    /// Called when the client has delayed the catch-up for too long.
    void releaseHistory() {
        for (var watcher = watchers.first(); watcher != null; watcher = watchers.after(watcher)) {
            watcher.holdHistory(false);
        }
    }

    /// Whether watchers are behind, and it is the client that keeps them from catching up.
    boolean delayedByClient() {
        return watchers.anyBehind() && !(reply.ready() && takesEvents.getAsBoolean());
    }

    /// Called when the server has canceled a watcher.
    void canceled(Watcher watcher, WatchResponse.Builder reason) {
        respond(reason.setWatchId(watcher.id()).setCanceled(true));
    }

    /// Queues a watcher that has to catch up.
    void fallBehind(Watcher watcher) {
        watchers.addBehind(watcher);
        requestCatchUp();
    }

    /// Removes and returns the next watcher that has to catch up; null if there is none.
    Watcher pollBehind() {
        return watchers.pollBehind();
    }

    /// Queues the stream for a catch-up if watchers are behind and the client is ready.
    ///
    /// @return whether it is queued
    boolean requestCatchUp() {
        if (!closed && delayedByClient()) {
            times.measureDelay();
        }
        if (catchUpQueued || closed || !watchers.anyBehind() || !canCatchUp()) {
            return catchUpQueued;
        }
        catchUpQueued = true;
        hub.queueCatchUp(this);
        return true;
    }

    /// Called when the hub has removed the stream from its queue.
    void catchUpTaken() {
        catchUpQueued = false;
    }
}
