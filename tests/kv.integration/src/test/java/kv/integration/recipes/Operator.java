package kv.integration.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.toMap;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import kv.harness.Await;

/// A plain client without faults, which changes keys and gives the judge the cluster's history.
/// Used by one thread.
final class Operator implements AutoCloseable {

    private static final ByteSequence ALL = bytes("\0");

    private final List<URI> urls;
    private final RecipeJudge judge;
    private Client client;
    private long judgedRevision;
    private int settingCount;

    Operator(List<URI> urls, RecipeJudge judge) {
        this.urls = urls;
        this.judge = judge;
        client = Client.builder().endpoints(urls).build();
    }

    static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }

    private static <T> T ask(Supplier<CompletableFuture<T>> request) throws IOException {
        List<T> answers = new ArrayList<>();
        Await.until("the cluster answers", () -> {
            try {
                return answers.add(request.get().orTimeout(10, SECONDS).join());
            } catch (CompletionException _) {
                return false;
            }
        });
        return answers.getFirst();
    }

    /// Begins the history of a new or restored cluster.
    void startHistory() throws IOException {
        client.close();
        client = Client.builder().endpoints(urls).build();
        GetResponse all = ask(
                () -> client.getKVClient().get(ALL, GetOption.builder().withRange(ALL).build()));
        judgedRevision = all.getHeader().getRevision();
        judge.onStart(judgedRevision, all.getKvs().stream()
                .collect(toMap(entry -> entry.getKey().toString(UTF_8), Operator::entryOf)));
    }

    private static RecipeJudge.Entry entryOf(KeyValue entry) {
        return new RecipeJudge.Entry(entry.getValue().toString(UTF_8), entry.getCreateRevision());
    }

    /// Gives the judge all events up to now.
    void readHistory() throws IOException {
        long now = ask(() -> client.getKVClient().put(bytes("mark"), ALL))
                .getHeader().getRevision();
        for (WatchEvent event : ask(() -> eventsUpTo(now))) {
            KeyValue entry = event.getKeyValue();
            judge.onEvent(entry.getModRevision(), entry.getKey().toString(UTF_8),
                    event.getEventType() == WatchEvent.EventType.PUT ? entryOf(entry) : null);
        }
        judgedRevision = now;
    }

    private CompletableFuture<List<WatchEvent>> eventsUpTo(long revision) {
        var all = new CompletableFuture<List<WatchEvent>>();
        List<WatchEvent> events = new ArrayList<>();
        var watcher = client.getWatchClient().watch(ALL,
                WatchOption.builder().withRange(ALL).withRevision(judgedRevision + 1).build(),
                response -> response.getEvents().forEach(event -> {
                    events.add(event);
                    if (event.getKeyValue().getModRevision() == revision) {
                        all.complete(List.copyOf(events));
                    }
                }), all::completeExceptionally);
        all.whenCompleteAsync((_, _) -> watcher.close());
        return all;
    }

    /// Replaces a cached key with a new one, in one transaction.
    void changeSettings() throws IOException {
        String prefix = RecipeJudge.CACHED + "setting";
        int old = settingCount++;
        ask(() -> client.getKVClient().txn().Then(
                Op.delete(bytes(prefix + old), DeleteOption.DEFAULT),
                Op.put(bytes(prefix + (old + 1)), bytes("x"), PutOption.DEFAULT)).commit());
    }

    void compact() throws IOException {
        readHistory();
        ask(() -> done(client.getKVClient().compact(judgedRevision), "has been compacted"));
    }

    void revoke(long leaseId) throws IOException {
        judge.onRevocation(leaseId);
        ask(() -> done(client.getLeaseClient().revoke(leaseId), "lease not found"));
    }

    private static CompletableFuture<Object> done(CompletableFuture<?> request, String harmless) {
        return request.handle((_, failure) -> {
            if (failure != null && !failure.toString().contains(harmless)) {
                throw new CompletionException(failure);
            }
            return harmless;
        });
    }

    @Override
    public void close() {
        client.close();
    }
}
