package kv.recipes;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.common.exception.ErrorCode;
import io.etcd.jetcd.common.exception.EtcdException;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

/// One key in a [KeyQueue], from its creation to its removal. Runs on the loop; any thread may take
/// a ticket, wait for its futures, end it and release it.
///
/// A ticket knows the keys ahead of it and watches the queue's deletions, so the event of the last
/// deletion grants it, without another request. In a long queue it first watches only one key.
final class Ticket {

    /// How many tickets watch the whole queue, and so how many events a deletion causes.
    private static final int NEAR = 16;

    /// Completes when the key is in the queue: with the key just ahead, or empty if there is none.
    /// Also completes, empty, if the ticket ends before that.
    final CompletableFuture<Optional<ByteSequence>> queued = new CompletableFuture<>();
    /// Completes with the hold, or empty if the ticket ends before its turn. Fails with a refusal.
    final CompletableFuture<Optional<Hold>> granted = new CompletableFuture<>();
    /// Completes when the ticket ends: with true if it was lost.
    final CompletableFuture<Boolean> lost = new CompletableFuture<>();

    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final KeyQueue queue;
    private RenewedLease lease;
    private Subscription watch;
    /// The creation revision of the key.
    private long token;
    /// The nearest older keys, the newest first.
    private List<KeyValue> ahead = List.of();
    /// How often the request that creates the key was sent.
    private int tries;
    private boolean isReleasing;

    Ticket(KeyQueue queue, ByteSequence value) {
        this.queue = queue;
        Loop.run(() -> queue.takeSpare().ifPresentOrElse(spare -> enqueue(spare, value, false),
                () -> RenewedLease.grant(queue.leases, queue.ttl, this::isWanted,
                        fresh -> enqueue(fresh, value, true), this::onRefusal)));
    }

    /// The key that was just ahead when this one joined the queue, if it has joined.
    Optional<ByteSequence> keyAhead() {
        return queued.exceptionally(refusal -> Optional.empty()).getNow(Optional.empty());
    }

    private boolean isWanted() {
        return !lost.isDone();
    }

    private void enqueue(RenewedLease given, ByteSequence value, boolean isFresh) {
        lease = given;
        lease.onLoss(this::lose);
        ByteSequence key = queue.keyOf(lease);
        Call.start(() -> {
            tries++;
            return queue.kv.txn().If(new Cmp(key, Cmp.Op.EQUAL, CmpTarget.createRevision(0)))
                    .Then(Op.put(key, value, PutOption.builder().withLeaseId(lease.id()).build()),
                            Op.get(queue.prefix, newestUpTo(0)))
                    .Else(Op.get(key, GetOption.DEFAULT)).commit();
        }, this::isWanted, answer -> onEnqueued(answer, isFresh), this::onRefusal);
    }

    private void onEnqueued(TxnResponse answer, boolean isFresh) {
        GetResponse keys = answer.getGetResponses().getFirst();
        token = keys.getKvs().getFirst().getCreateRevision();
        if (answer.isSucceeded()) {
            onRead(keys, token);
        } else if (isFresh) {
            read(); // an earlier try has created the key
        } else {
            lose(); // the key may be that of an earlier hold, which a restore has brought back
        }
    }

    private static GetOption newestUpTo(long createRevision) {
        return GetOption.builder().isPrefix(true).withMaxCreateRevision(createRevision)
                .withSortField(GetOption.SortTarget.CREATE)
                .withSortOrder(GetOption.SortOrder.DESCEND)
                .withLimit(NEAR + 1).withKeysOnly(true).build();
    }

    private void read() {
        Call.start(() -> queue.kv.get(queue.prefix, newestUpTo(token)), this::isWanted,
                keys -> onRead(keys, keys.getHeader().getRevision()), this::onReadRefusal);
    }

    private void onRead(GetResponse answer, long revision) {
        List<KeyValue> older = new ArrayList<>(answer.getKvs());
        ByteSequence key = queue.keyOf(lease);
        boolean hasOwnKey = older.removeIf(
                each -> each.getKey().equals(key) && each.getCreateRevision() == token);
        if (!hasOwnKey || granted.isDone() && !older.isEmpty()) {
            lose();
            return;
        }
        advanceTo(older);
        queued.complete(older.stream().findFirst().map(KeyValue::getKey));
        var deletions = WatchOption.builder().withNoPut(true).withRevision(revision + 1);
        watch = (answer.isMore()
                ? new Subscription(queue.watches, older.getLast().getKey(), deletions,
                        this::onFarDeletion, this::read)
                : new Subscription(queue.watches, queue.prefix, deletions.isPrefix(true),
                        this::onDeletions, this::read)).endAfter(Subscription.READ_INTERVAL);
    }

    private void onFarDeletion(WatchResponse response) {
        if (!response.getEvents().isEmpty()) {
            watch.close();
            read();
        }
    }

    /// Takes all events at once, because one revision may delete this key with those ahead.
    private void onDeletions(WatchResponse response) {
        Set<ByteSequence> deleted = response.getEvents().stream()
                .map(event -> event.getKeyValue().getKey()).collect(Collectors.toSet());
        if (deleted.contains(queue.keyOf(lease))) {
            lose();
        } else {
            advanceTo(ahead.stream().filter(each -> !deleted.contains(each.getKey())).toList());
        }
    }

    private void advanceTo(List<KeyValue> older) {
        if (older.isEmpty() && !granted.isDone() && isWanted() && lease.isAlive()) {
            granted.complete(Optional.of(new Hold(this, queue, lease, token, guard())));
        }
        ahead = older;
    }

    /// The own key must exist, and those that went last must not: a restore can bring them back.
    private List<Cmp> guard() {
        List<Cmp> guard = new ArrayList<>();
        guard.add(new Cmp(queue.keyOf(lease), Cmp.Op.EQUAL, CmpTarget.createRevision(token)));
        ahead.forEach(former -> guard.add(new Cmp(former.getKey(), Cmp.Op.NOT_EQUAL,
                CmpTarget.createRevision(former.getCreateRevision()))));
        return guard;
    }

    private void onReadRefusal(EtcdException refusal) {
        if (granted.isDone() && Failures.report("the holder of " + queue.name, refusal)) {
            Loop.after(Loop.REFUSAL_PAUSE, this::read);
        } else {
            onRefusal(refusal);
        }
    }

    private void onRefusal(EtcdException refusal) {
        if (refusal.getErrorCode() != ErrorCode.NOT_FOUND) {
            queued.completeExceptionally(refusal);
            granted.completeExceptionally(refusal);
        }
        lose();
    }

    /// Leaves the lease to [#release()] or its expiry, so that a holder has time to stop.
    void lose() {
        if (lost.complete(true)) {
            Loop.run(() -> {
                stop();
                if (lease != null && !isReleasing) {
                    lease.stopRenewing();
                }
            });
        }
    }

    private void stop() {
        queued.complete(Optional.empty());
        granted.complete(Optional.empty());
        if (watch != null) {
            watch.close();
        }
    }

    /// Removes the key, and waits briefly for that.
    void release() {
        lost.complete(false);
        Loop.run(() -> {
            if (!isReleasing) {
                isReleasing = true;
                removeKey();
                stop();
            }
        });
        Loop.awaitCleanUp(released);
    }

    /// Keeps the lease only if no request of this ticket can still arrive.
    private void removeKey() {
        Runnable done = () -> released.complete(null);
        if (lease == null) {
            done.run();
        } else if (tries == 1 && token != 0 && !lost.join()) {
            Future<?> revocation = Loop.after(Call.FIRST_WAIT, () -> lease.revoke(done));
            Call.startOnce(() -> queue.kv.delete(queue.keyOf(lease)), () -> !revocation.isDone(),
                    answer -> {
                        revocation.cancel(false);
                        queue.keepSpare(lease);
                        done.run();
                    }, refusal -> { });
        } else {
            lease.revoke(done);
        }
    }
}
