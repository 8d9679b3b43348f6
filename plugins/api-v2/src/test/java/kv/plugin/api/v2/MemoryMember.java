package kv.plugin.api.v2;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.CompactionResponse;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RangeStreamResponse;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.Event;
import kv.api.pb.mvccpb.Event.EventType;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.CallContext;
import kv.api.service.KvService;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.WatchService;

/// The keys of a cluster in memory, with the parts of the KV and Watch services that the v2 API
/// uses. Thread-safe.
final class MemoryMember implements KvService, WatchService {

    static final long CLUSTER_ID = 0xcdf818194e3a8c32L;

    private final NavigableMap<ByteString, KeyValue> rows =
            new TreeMap<>(ByteString.unsignedLexicographicalComparator());
    private final List<Event> history = new ArrayList<>();
    private final List<Consumer<List<Event>>> watchers = new ArrayList<>();
    private long revision = 1;
    private int transactions;
    private boolean broken;
    /// The transactions that wait for a leader; null while there is one.
    private List<Runnable> held;

    ResponseHeader header() {
        return ResponseHeader.newBuilder().setClusterId(CLUSTER_ID)
                .setMemberId(MemberServices.ID).setRevision(revision).setRaftTerm(2).build();
    }

    /// Number of committed transactions.
    synchronized int transactions() {
        return transactions;
    }

    /// Raises the revision and writes the marker, as a restore does.
    synchronized void bumpRevision(long amount) {
        revision += amount;
        ByteString key = ByteString.copyFromUtf8("_kvd/v2/bumped");
        rows.put(key, KeyValue.newBuilder().setKey(key).setModRevision(revision).build());
    }

    /// Lets the revision rise as by writes of v3 clients.
    synchronized void skipRevisions(long count) {
        revision += count;
    }

    /// Sets whether further transactions are refused.
    synchronized void refuse(boolean refused) {
        broken = refused;
    }

    /// Makes transactions wait until [#elect].
    synchronized void loseLeader() {
        held = new ArrayList<>();
    }

    /// Waits until a transaction waits for a leader.
    synchronized void awaitHeld() throws InterruptedException {
        while (held.isEmpty()) {
            wait();
        }
    }

    /// Continues the transactions that wait for a leader.
    synchronized void elect() {
        List<Runnable> waiting = held;
        held = null;
        waiting.forEach(Runnable::run);
    }

    /// All keys and values as text.
    synchronized String dump() {
        var text = new StringBuilder();
        rows.forEach((key, row) -> text.append(key.toStringUtf8()).append(' ')
                .append(row.getValue().toStringUtf8()).append('\n'));
        return text.toString();
    }

    @Override
    public synchronized void range(
            CallContext call, RangeRequest request, Reply<RangeResponse> reply) {
        Collection<KeyValue> found = found(request.getKey(), request.getRangeEnd());
        long limit = request.getLimit() == 0 ? Long.MAX_VALUE : request.getLimit();
        reply.complete(RangeResponse.newBuilder().setHeader(header())
                .addAllKvs(found.stream().limit(limit).toList())
                .setMore(found.size() > limit).setCount(found.size()).build());
    }

    private Collection<KeyValue> found(ByteString from, ByteString to) {
        return to.isEmpty() ? rows.subMap(from, true, from, true).values()
                : rows.subMap(from, true, to, false).values();
    }

    @Override
    public synchronized void txn(CallContext call, TxnRequest request, Reply<TxnResponse> reply) {
        if (held != null) {
            held.add(() -> txn(call, request, reply));
            notifyAll();
            return;
        }
        if (broken || call.cancelled()) {
            reply.fail(new KvException(broken ? ErrorCode.TIMEOUT : ErrorCode.CANCELED));
            return;
        }
        Compare guard = request.getCompare(0);
        KeyValue row = rows.getOrDefault(guard.getKey(), KeyValue.getDefaultInstance());
        boolean succeeds = row.getModRevision() == guard.getModRevision();
        if (succeeds && request.getSuccessCount() > 0) {
            commit(request.getSuccessList());
        }
        reply.complete(
                TxnResponse.newBuilder().setHeader(header()).setSucceeded(succeeds).build());
    }

    private void commit(List<RequestOp> operations) {
        revision++;
        transactions++;
        List<Event> events = new ArrayList<>();
        for (RequestOp operation : operations) {
            if (operation.hasRequestPut()) {
                events.add(put(operation.getRequestPut()));
            } else {
                DeleteRangeRequest delete = operation.getRequestDeleteRange();
                List.copyOf(found(delete.getKey(), delete.getRangeEnd()))
                        .forEach(row -> events.add(delete(row)));
            }
        }
        history.addAll(events);
        watchers.forEach(watcher -> watcher.accept(events));
    }

    private Event put(PutRequest put) {
        KeyValue row = KeyValue.newBuilder().setKey(put.getKey()).setValue(put.getValue())
                .setModRevision(revision).build();
        rows.put(put.getKey(), row);
        return Event.newBuilder().setType(EventType.PUT).setKv(row).build();
    }

    private Event delete(KeyValue row) {
        rows.remove(row.getKey());
        return Event.newBuilder().setType(EventType.DELETE).setKv(
                KeyValue.newBuilder().setKey(row.getKey()).setModRevision(revision)).build();
    }

    @Override
    public RequestSink<WatchRequest> watch(CallContext call, ReplyStream<WatchResponse> reply) {
        return new RequestSink<>() {
            @Override
            public void next(WatchRequest request) {
                begin(request.getCreateRequest().getStartRevision(), events -> reply.next(
                        WatchResponse.newBuilder().addAllEvents(events).build()));
            }

            @Override
            public void halfClosed() {
                // ignored: the watch continues
            }
        };
    }

    private synchronized void begin(long start, Consumer<List<Event>> watcher) {
        List<Event> past = history.stream()
                .filter(event -> event.getKv().getModRevision() >= start).toList();
        if (!past.isEmpty()) {
            watcher.accept(past);
        }
        watchers.add(watcher);
    }

    @Override
    public void rangeStream(
            CallContext call, RangeRequest request, ReplyStream<RangeStreamResponse> reply) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void put(CallContext call, PutRequest request, Reply<PutResponse> reply) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void deleteRange(
            CallContext call, DeleteRangeRequest request, Reply<DeleteRangeResponse> reply) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void compact(
            CallContext call, CompactionRequest request, Reply<CompactionResponse> reply) {
        throw new UnsupportedOperationException();
    }
}
