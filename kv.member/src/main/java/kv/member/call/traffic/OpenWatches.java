package kv.member.call.traffic;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.service.CallContext;
import kv.store.watch.WatchStream;

/// The watch streams of clients. Their watchers are counted only for a report, on the event loops
/// that own them. Any thread.
public final class OpenWatches {
    /// The number of watchers on one event loop above which their prefixes are estimated from a
    /// sample.
    private static final int MAX_SAMPLED_WATCHERS = 20_000;
    private static final long WAIT_MS = 5_000;

    /// For each event loop, the head of a circular linked list of its streams, which is confined to
    /// that loop.
    private final Map<Executor, StreamNode> rings = new ConcurrentHashMap<>();

    private static final class StreamNode {
        private final TrafficSource source;
        private final WatchStream stream;
        private StreamNode previous = this;
        private StreamNode next = this;

        StreamNode(TrafficSource source, WatchStream stream) {
            this.source = source;
            this.stream = stream;
        }
    }

    /// Adds a stream. Called on its event loop.
    ///
    /// @return the action that removes the stream; must be run on the same loop when the stream has
    ///     ended
    public Runnable add(CallContext call, String user, WatchStream stream) {
        StreamNode head = rings.computeIfAbsent(call.loop(), absent -> new StreamNode(null, null));
        var link = new StreamNode(TrafficSource.ofKey(user, call.peer(), ByteString.EMPTY), stream);
        link.previous = head;
        link.next = head.next;
        head.next.previous = link;
        head.next = link;
        return () -> {
            link.previous.next = link.next;
            link.next.previous = link.previous;
        };
    }

    /// Counts the watchers. Blocks.
    ///
    /// @throws KvException if an event loop is too busy to answer
    public TrafficCounts countWatchers() {
        List<CompletableFuture<TrafficCounts>> asked = rings.entrySet().stream()
                .map(ring -> CompletableFuture.supplyAsync(() -> countWatchers(ring.getValue()),
                        ring.getKey()).completeOnTimeout(null, WAIT_MS, TimeUnit.MILLISECONDS))
                .toList();
        var all = new TrafficCounts();
        for (CompletableFuture<TrafficCounts> one : asked) {
            if (one.join() == null) {
                throw new KvException(StatusCode.UNAVAILABLE, "kvd: an event loop does not answer");
            }
            all.addAll(one.join());
        }
        return all;
    }

    private static TrafficCounts countWatchers(StreamNode head) {
        var counts = new TrafficCounts();
        int watchers = 0;
        for (StreamNode link = head.next; link != head; link = link.next) {
            if (link.stream.size() > 0) {
                counts.addToClient(link.source, link.stream.size());
                watchers += link.stream.size();
            }
        }
        int step = Math.ceilDiv(watchers, MAX_SAMPLED_WATCHERS);
        int skip = 0;
        for (StreamNode link = head.next; link != head; link = link.next) {
            TrafficSource client = link.source;
            skip = link.stream.sample(skip, step, keys -> counts.addToPrefix(TrafficSource.ofKey(
                    client.user(), client.peer(), UnsafeByteOperations.unsafeWrap(keys.from())),
                    step));
        }
        return counts;
    }
}
