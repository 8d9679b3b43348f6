package kv.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.watch.WatchEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/// A copy of the keys with a prefix, which follows their changes. Thread-safe.
///
/// It always shows a state that the keys had at one revision, so a transaction appears whole. While
/// the cluster is out of reach, it keeps the last state. After a broken connection, a compaction or
/// a restore it loads the keys again, and listeners get only the differences.
public final class Cache implements AutoCloseable {

    private final Object monitor = new Object();
    private final Mirror mirror;
    private final List<Delivery> deliveries = new ArrayList<>();
    private Map<ByteSequence, KeyValue> entries = new HashMap<>();
    private long revision;
    /// Null after a change, until somebody asks.
    private View view;
    private boolean isClosed;

    /// All keys of a cache at one moment.
    ///
    /// @param revision one at which the cluster had exactly these entries
    /// @param entries by their whole keys; unmodifiable
    public record View(long revision, Map<ByteSequence, KeyValue> entries) {

        /// The value of a key as a text.
        public Optional<String> get(String key) {
            return text(entries.get(ByteSequence.from(key, UTF_8)));
        }
    }

    /// The difference of one key since a listener's last call.
    ///
    /// @param key the whole key
    /// @param before empty if the key is new
    /// @param after empty if the key was deleted
    public record Change(ByteSequence key, Optional<KeyValue> before, Optional<KeyValue> after) {
    }

    private Cache(Client client, String prefix) {
        mirror = new Mirror(client, ByteSequence.from(prefix, UTF_8), this);
    }

    /// Loads the keys, and starts to follow them.
    public static Cache open(Client client, String prefix, Duration timeout)
            throws InterruptedException, TimeoutException {
        var cache = new Cache(client, prefix);
        Loop.run(cache.mirror::check);
        Loop.awaitStart(cache.mirror.started, timeout, cache::close);
        return cache;
    }

    /// The value of a key as a text. To read several keys at one revision, use [#view()].
    ///
    /// @param key the whole key, with the prefix
    public Optional<String> get(String key) {
        synchronized (monitor) {
            return text(entries.get(ByteSequence.from(key, UTF_8)));
        }
    }

    private static Optional<String> text(KeyValue entry) {
        return Optional.ofNullable(entry).map(found -> found.getValue().toString(UTF_8));
    }

    /// All keys. The first call after a change copies the map.
    public View view() {
        synchronized (monitor) {
            if (view == null) {
                view = new View(revision, Map.copyOf(entries));
            }
            return view;
        }
    }

    /// Adds a listener, which first gets the existing keys as new ones, if there are any. Each call
    /// leads from one state of the cache to a later one.
    ///
    /// Each listener has its own thread. A slow one gets the changes of a key merged, and delays
    /// neither the cache nor other listeners. If it throws, that is logged, and the calls go on.
    public void listen(Consumer<List<Change>> listener) {
        synchronized (monitor) {
            if (isClosed) {
                throw new IllegalStateException("the cache is closed");
            }
            var delivery = new Delivery(listener);
            deliveries.add(delivery);
            delivery.add(entries.values().stream()
                    .map(entry -> change(entry.getKey(), null, entry)).toList());
        }
    }

    private static Change change(ByteSequence key, KeyValue before, KeyValue after) {
        return new Change(key, Optional.ofNullable(before), Optional.ofNullable(after));
    }

    void replace(Map<ByteSequence, KeyValue> loaded, long newRevision) {
        synchronized (monitor) {
            List<Change> changes = new ArrayList<>();
            loaded.forEach((key, entry) -> changes.add(change(key, entries.remove(key), entry)));
            entries.forEach((key, deleted) -> changes.add(change(key, deleted, null)));
            entries = loaded;
            publish(changes, newRevision);
        }
    }

    void apply(List<WatchEvent> events, long newRevision) {
        synchronized (monitor) {
            List<Change> changes = new ArrayList<>();
            for (WatchEvent event : events) {
                KeyValue entry = event.getKeyValue();
                ByteSequence key = entry.getKey();
                changes.add(event.getEventType() == WatchEvent.EventType.DELETE
                        ? change(key, entries.remove(key), null)
                        : change(key, entries.put(key, entry), entry));
            }
            publish(changes, newRevision);
        }
    }

    private void publish(List<Change> changes, long newRevision) {
        revision = newRevision;
        view = null;
        deliveries.forEach(delivery -> delivery.add(changes));
    }

    /// Stops following. The last state stays readable, and a listener's running call goes on.
    @Override
    public void close() {
        synchronized (monitor) {
            isClosed = true;
            deliveries.forEach(Delivery::close);
            deliveries.clear();
        }
        Loop.run(mirror::close);
    }
}
