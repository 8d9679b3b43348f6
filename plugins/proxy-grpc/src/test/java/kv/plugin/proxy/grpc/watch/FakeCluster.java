package kv.plugin.proxy.grpc.watch;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.Event;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.CallContext;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.WatchService;

/// The `Watch` service of a cluster whose only key is `k`: each put is a new revision. Thread-safe.
final class FakeCluster implements WatchService {

    private static final int FIRST = 2;

    private final List<Event> history = new ArrayList<>();
    private final List<Stream> streams = new ArrayList<>();
    private boolean refuses;
    private long otherWriteCount;
    private long compactRevision;

    /// A watch stream of the proxy. Stores the next revision of each of its watches.
    private final class Stream implements RequestSink<WatchRequest> {

        private final ReplyStream<WatchResponse> reply;
        private final Map<Long, Long> next = new HashMap<>();
        private long lastId;

        Stream(ReplyStream<WatchResponse> reply) {
            this.reply = reply;
        }

        @Override
        public void next(WatchRequest request) {
            synchronized (FakeCluster.this) {
                if (request.hasCreateRequest()) {
                    create(request.getCreateRequest().getStartRevision());
                } else if (request.hasCancelRequest()) {
                    next.remove(request.getCancelRequest().getWatchId());
                } else {
                    reply.next(response(-1).build());
                }
            }
        }

        private void create(long start) {
            if (refuses) {
                reply.next(response(-1).setCreated(true).setCanceled(true)
                        .setCancelReason("invalid auth token").build());
                return;
            }
            long id = lastId++;
            next.put(id, start == 0 ? revision() + 1 : start);
            reply.next(response(id).setCreated(true).build());
            if (start > 0 && start < compactRevision) {
                next.remove(id);
                reply.next(response(id).setCanceled(true)
                        .setCompactRevision(compactRevision).build());
            }
            send();
        }

        private void send() {
            next.replaceAll((id, from) -> {
                List<Event> events = history.stream()
                        .filter(event -> event.getKv().getModRevision() >= from).toList();
                if (!events.isEmpty()) {
                    reply.next(response(id).addAllEvents(events).build());
                }
                return Math.max(from, revision() + 1);
            });
        }

        @Override
        public void halfClosed() {
            // not used: the proxy never half-closes the stream
        }
    }

    private long revision() {
        return history.size() + otherWriteCount + FIRST - 1;
    }

    private WatchResponse.Builder response(long id) {
        return WatchResponse.newBuilder().setWatchId(id)
                .setHeader(ResponseHeader.newBuilder().setRevision(revision()));
    }

    @Override
    public synchronized RequestSink<WatchRequest> watch(
            CallContext call, ReplyStream<WatchResponse> reply) {
        var stream = new Stream(reply);
        streams.add(stream);
        return stream;
    }

    /// Stores a value and sends it to all watches.
    synchronized void put(String value) {
        history.add(Event.newBuilder().setKv(KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8("k")).setValue(ByteString.copyFromUtf8(value))
                .setModRevision(revision() + 1)).build());
        streams.forEach(Stream::send);
    }

    /// Compacts after ten writes to other keys, and reports progress to all watches.
    synchronized void compact() {
        otherWriteCount += 10;
        compactRevision = revision();
        for (Stream stream : streams) {
            stream.next.keySet().forEach(id -> stream.reply.next(response(id).build()));
        }
    }

    /// Ends all streams, as if the member had failed.
    synchronized void fail() {
        List<Stream> old = List.copyOf(streams);
        streams.clear();
        old.forEach(stream -> stream.reply.fail(
                new KvException(StatusCode.UNAVAILABLE, "connection error: reset")));
    }

    /// Number of open watches.
    synchronized int watches() {
        return streams.stream().mapToInt(stream -> stream.next.size()).sum();
    }

    /// Refuses new watches from now on. Open ones continue.
    synchronized void forgetTokens() {
        refuses = true;
    }
}
