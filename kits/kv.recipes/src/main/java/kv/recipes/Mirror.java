package kv.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.common.exception.ErrorCode;
import io.etcd.jetcd.common.exception.EtcdException;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.OptionsUtil;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import io.etcd.jetcd.watch.WatchResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// Keeps a [Cache] equal to a range of keys. Runs on the loop.
///
/// It first opens a watch and then loads the keys, and starts over when the watch ends. So the load
/// and the events are of one history, whatever a restore has done to the revision. A check finds a
/// watch that has fallen silent: it must reach the revision of the cluster in time.
final class Mirror {

    private static final ByteSequence ZERO_BYTE = ByteSequence.from(new byte[1]);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);
    private static final int MAX_CHECKS_BEHIND = 2;
    private static final int FIRST_PAGE_KEYS = 16;
    private static final int MAX_PAGE_KEYS = 2000;
    /// Well below the 4 MiB that a client accepts by default.
    private static final long PAGE_BYTES = 1 << 20;

    /// Completes with the first load.
    final CompletableFuture<Void> started = new CompletableFuture<>();

    private final KV kv;
    private final Watch watches;
    private final ByteSequence first;
    private final ByteSequence end;
    private final Cache cache;
    private Round round;
    private boolean isClosed;

    Mirror(Client client, ByteSequence prefix, Cache cache) {
        this.kv = client.getKVClient();
        this.watches = client.getWatchClient();
        this.first = prefix.isEmpty() ? ZERO_BYTE : prefix;
        this.end = OptionsUtil.prefixEndOf(prefix);
        this.cache = cache;
    }

    /// Reads the revision in any state, which also reports a refusal and renews the login.
    void check() {
        Round checked = round;
        long reachedBefore = checked == null ? 0 : checked.reached;
        Call.start(() -> kv.get(first, GetOption.builder().withCountOnly(true).build()),
                () -> !isClosed, answer -> {
                    Loop.after(CHECK_INTERVAL, this::check);
                    long revision = answer.getHeader().getRevision();
                    if (checked == round && (round == null || revision < reachedBefore
                            || !round.keepsUpWith(revision))) {
                        startOver();
                    }
                }, refusal -> onRefusal(refusal, this::check));
    }

    private void startOver() {
        if (round != null) {
            round.watch.close();
        }
        if (!isClosed) {
            round = new Round();
        }
    }

    private void onRefusal(EtcdException refusal, Runnable retry) {
        if (!started.completeExceptionally(refusal)
                && Failures.report("the cache of " + first.toString(UTF_8), refusal)) {
            Loop.after(Loop.REFUSAL_PAUSE, retry);
        } else {
            close();
        }
    }

    void close() {
        isClosed = true;
        if (round != null) {
            round.watch.close();
        }
    }

    /// One watch with its load.
    private final class Round {

        private final Subscription watch = new Subscription(watches, first,
                WatchOption.builder().withRange(end).withCreateNotify(true), this::onResponse,
                Mirror.this::startOver).endAfter(Subscription.READ_INTERVAL);
        private final List<WatchEvent> early = new ArrayList<>();
        /// The revision of the load; 0 until it is complete.
        private long loaded;
        /// The revision up to which the watch has reported.
        private long reached;
        private int pageKeys = FIRST_PAGE_KEYS;
        private long target;
        private int checksBehind;

        private void onResponse(WatchResponse response) {
            List<WatchEvent> events = response.getEvents();
            if (response.isCreatedNotify()) {
                watch.keepOpen();
                load(first, 0, new HashMap<>());
            } else if (loaded == 0) {
                early.addAll(events);
            } else if (events.isEmpty()) {
                reached = Math.max(reached, response.getHeader().getRevision());
            } else {
                apply(events);
            }
        }

        private void load(ByteSequence from, long revision, Map<ByteSequence, KeyValue> keys) {
            GetOption page = GetOption.builder().withRange(end).withRevision(revision)
                    .withLimit(pageKeys).build();
            Call.start(() -> kv.get(from, page), watch::isOpen,
                    answer -> onPage(answer, revision, keys),
                    refusal -> onPageRefusal(refusal, () -> load(from, revision, keys)));
        }

        private void onPage(GetResponse page, long asked, Map<ByteSequence, KeyValue> keys) {
            long revision = asked == 0 ? page.getHeader().getRevision() : asked;
            page.getKvs().forEach(entry -> keys.put(entry.getKey(), entry));
            if (page.isMore()) {
                long bytes = page.getKvs().stream()
                        .mapToLong(entry -> entry.getKey().size() + entry.getValue().size()).sum();
                pageKeys = Math.clamp(pageKeys * PAGE_BYTES / Math.max(bytes, 1), 1,
                        Math.min(4 * pageKeys, MAX_PAGE_KEYS));
                load(page.getKvs().getLast().getKey().concat(ZERO_BYTE), revision, keys);
                return;
            }
            loaded = revision;
            reached = revision;
            cache.replace(keys, revision);
            apply(early);
            early.clear();
            started.complete(null);
        }

        private void onPageRefusal(EtcdException refusal, Runnable loadAgain) {
            if (refusal.getErrorCode() == ErrorCode.RESOURCE_EXHAUSTED && pageKeys > 1) {
                pageKeys = Math.ceilDiv(pageKeys, 4);
                loadAgain.run();
            } else if (refusal.getErrorCode() == ErrorCode.OUT_OF_RANGE) {
                startOver();
            } else {
                watch.close();
                round = null; // the next check starts over
                onRefusal(refusal, () -> { });
            }
        }

        private void apply(List<WatchEvent> events) {
            List<WatchEvent> news = events.stream()
                    .filter(event -> event.getKeyValue().getModRevision() > loaded).toList();
            if (!news.isEmpty()) {
                long revision = news.getLast().getKeyValue().getModRevision();
                reached = Math.max(reached, revision);
                cache.apply(news, revision);
            }
        }

        private boolean keepsUpWith(long revision) {
            if (loaded == 0 || !watch.isOpen()) {
                return true;
            }
            if (reached >= target) {
                target = revision;
                checksBehind = 0;
            }
            if (reached < target) {
                watch.requestProgress();
                checksBehind++;
            }
            return checksBehind <= MAX_CHECKS_BEHIND;
        }
    }
}
