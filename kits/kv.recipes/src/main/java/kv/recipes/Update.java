package kv.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Txn;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.common.exception.EtcdException;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/// Changes a value by compare-and-swap, at most once. Thread-safe.
///
/// ```java
/// Update.text(client, "app/count", timeout, old -> "" + (Long.parseLong(old.orElse("0")) + 1));
/// ```
///
/// If another writer comes first, the function runs again, so it must have no side effects. The key
/// keeps its lease. If an answer is lost, the key's history usually shows that the write has
/// failed, and the loop goes on. But an equal value may be another writer's, and so is an unknown
/// outcome.
public final class Update {

    /// Each try goes to another member. All fail if the history is compacted.
    private static final int HISTORY_TRIES = 3;
    private static final Duration HISTORY_WAIT = Duration.ofSeconds(1);

    private final KV kv;
    private final Watch watches;
    private final ByteSequence key;
    private final Deadline deadline;

    /// What is known of one try of a transaction, in the order in which they decide for all.
    private enum Outcome { APPLIED, UNKNOWN, NOT_APPLIED }

    private Update(Client client, String key, Duration timeout) {
        this.kv = client.getKVClient();
        this.watches = client.getWatchClient();
        this.key = ByteSequence.from(key, UTF_8);
        this.deadline = Deadline.after(timeout);
    }

    /// As [#bytes], for a value in UTF-8.
    public static String text(Client client, String key, Duration timeout,
            Function<Optional<String>, String> change)
            throws InterruptedException, TimeoutException, UnknownOutcomeException {
        return bytes(client, key, timeout, old -> ByteSequence.from(
                change.apply(old.map(value -> value.toString(UTF_8))), UTF_8)).toString(UTF_8);
    }

    /// Writes the function's result for the present value, and returns what it has written.
    ///
    /// @param change gets an empty value if the key does not exist
    /// @throws TimeoutException if nothing was written in time, and nothing will be
    /// @throws InterruptedException with an unknown outcome
    public static ByteSequence bytes(Client client, String key, Duration timeout,
            Function<Optional<ByteSequence>, ByteSequence> change)
            throws InterruptedException, TimeoutException, UnknownOutcomeException {
        var update = new Update(client, key, timeout);
        while (!update.deadline.hasPassed()) {
            GetResponse read =
                    Call.await(() -> update.kv.get(update.key), true, update.deadline.remaining());
            Optional<KeyValue> old = read.getKvs().stream().findFirst();
            ByteSequence value = change.apply(old.map(KeyValue::getValue));
            if (!update.deadline.hasPassed()
                    && update.swap(old, read.getHeader().getRevision(), value)) {
                return value;
            }
        }
        throw new TimeoutException(key + " was not updated in " + timeout.toMillis() + " ms");
    }

    /// Returns false if the write was not applied, and never will be.
    ///
    /// The tries have one comparison, so at most one succeeds. That is not so for a key that does
    /// not exist, because it can be deleted again.
    private boolean swap(Optional<KeyValue> old, long readRevision, ByteSequence value)
            throws InterruptedException, UnknownOutcomeException {
        Txn txn = kv.txn()
                .If(new Cmp(key, Cmp.Op.EQUAL,
                        CmpTarget.modRevision(old.map(KeyValue::getModRevision).orElse(0L))))
                .Then(Op.put(key, value, PutOption.builder()
                        .withLeaseId(old.map(KeyValue::getLease).orElse(0L)).build()));
        List<CompletableFuture<Outcome>> tries = new CopyOnWriteArrayList<>();
        EtcdException failure = null;
        try {
            Call.await(() -> {
                CompletableFuture<TxnResponse> sent = txn.commit();
                CompletableFuture<Outcome> outcome = sent.handle(Update::outcomeOf);
                tries.add(outcome);
                return outcome.thenCompose(known -> sent);
            }, old.isPresent(), deadline.remaining());
            if (outcomeOf(tries) == Outcome.UNKNOWN && isOvertaken(readRevision, value)) {
                return false;
            }
        } catch (TimeoutException e) {
            throw unknown(e); // the loop may be sending a try just now
        } catch (EtcdException e) {
            if (outcomeOf(tries) == Outcome.NOT_APPLIED) {
                throw e;
            }
            failure = e;
        }
        for (CompletableFuture<Outcome> open : tries) {
            if (outcomeOf(tries) == Outcome.UNKNOWN) {
                Loop.awaitDone(open, deadline.remaining());
            }
        }
        if (outcomeOf(tries) == Outcome.UNKNOWN) {
            throw unknown(failure);
        }
        return outcomeOf(tries) == Outcome.APPLIED;
    }

    private UnknownOutcomeException unknown(Exception cause) {
        return new UnknownOutcomeException("the update of " + key.toString(UTF_8), cause);
    }

    private static Outcome outcomeOf(TxnResponse answer, Throwable failure) {
        if (failure == null) {
            return answer.isSucceeded() ? Outcome.APPLIED : Outcome.NOT_APPLIED;
        }
        return Failures.hasUnknownOutcome(Failures.of(failure))
                ? Outcome.UNKNOWN : Outcome.NOT_APPLIED;
    }

    private static Outcome outcomeOf(List<CompletableFuture<Outcome>> tries) {
        return tries.stream().map(each -> each.getNow(Outcome.UNKNOWN)).min(Outcome::compareTo)
                .orElse(Outcome.NOT_APPLIED);
    }

    /// Whether the first change after the read is known to be that of another writer.
    private boolean isOvertaken(long readRevision, ByteSequence value) throws InterruptedException {
        for (int i = 0; i < HISTORY_TRIES; i++) {
            var first = new CompletableFuture<Optional<WatchEvent>>();
            Loop.run(() -> {
                var watch = new Subscription(watches, key,
                        WatchOption.builder().withRevision(readRevision + 1),
                        response -> response.getEvents().stream().findFirst()
                                .ifPresent(event -> first.complete(Optional.of(event))),
                        () -> first.complete(Optional.empty())).endAfter(HISTORY_WAIT);
                first.thenRun(watch::close);
            });
            if (Loop.awaitDone(first, deadline.remaining()) && first.join().isPresent()) {
                WatchEvent event = first.join().orElseThrow();
                return event.getEventType() == WatchEvent.EventType.DELETE
                        || !event.getKeyValue().getValue().equals(value);
            }
        }
        return false;
    }
}
