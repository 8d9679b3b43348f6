package kv.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.Lease;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.common.exception.ErrorCode;
import io.etcd.jetcd.common.exception.EtcdException;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/// A key that exists while this program runs and reaches the cluster. It returns after a lost
/// lease, a deletion and a restore. Thread-safe.
///
/// It replaces an existing key, such as that of the program's last run. If another writer replaces
/// it in turn, it waits until that key is deleted.
public final class Registration implements AutoCloseable {

    private final KV kv;
    private final Lease leases;
    private final Watch watches;
    private final ByteSequence key;
    private final ByteSequence value;
    private final Duration ttl;
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private RenewedLease lease;
    private Subscription watch;
    private boolean isClosed;

    private Registration(Client client, String key, String value, Duration ttl) {
        this.kv = client.getKVClient();
        this.leases = client.getLeaseClient();
        this.watches = client.getWatchClient();
        this.key = ByteSequence.from(key, UTF_8);
        this.value = ByteSequence.from(value, UTF_8);
        this.ttl = RenewedLease.checkTtl(ttl);
    }

    /// Puts the key, and returns when it exists.
    ///
    /// @param ttl how long the key stays after the program has died; rounded up to seconds
    /// @throws TimeoutException if the cluster does not answer in 30 seconds
    public static Registration open(Client client, String key, String value, Duration ttl)
            throws InterruptedException, TimeoutException {
        var registration = new Registration(client, key, value, ttl);
        Loop.run(registration::register);
        Loop.awaitStart(registration.started, Loop.START_WAIT, registration::close);
        return registration;
    }

    private void register() {
        RenewedLease.grant(leases, ttl, () -> !isClosed, granted -> {
            lease = granted;
            lease.onLoss(() -> startOver(Duration.ZERO));
            PutOption withLease = PutOption.builder().withLeaseId(lease.id()).build();
            Call.start(() -> kv.put(key, value, withLease), isCurrent(), answer -> {
                started.complete(null);
                watchFrom(answer.getHeader().getRevision());
            }, this::onRefusal);
        }, this::onRefusal);
    }

    private BooleanSupplier isCurrent() {
        RenewedLease current = lease;
        return () -> lease == current;
    }

    private void watchFrom(long revision) {
        watch = new Subscription(watches, key,
                WatchOption.builder().withNoPut(true).withRevision(revision + 1), response -> {
                    if (!response.getEvents().isEmpty()) {
                        startOver(Duration.ZERO);
                    }
                }, () -> read(isCurrent())).endAfter(Subscription.READ_INTERVAL);
    }

    /// A refusal, as for a user who may only write, is no reason to give the key up.
    private void read(BooleanSupplier wanted) {
        Call.start(() -> kv.get(key), wanted, answer -> {
            if (answer.getKvs().isEmpty()) {
                startOver(Duration.ZERO);
            } else {
                watchFrom(answer.getHeader().getRevision());
            }
        }, refusal -> {
            if (Failures.report("the check of " + key.toString(UTF_8), refusal)) {
                Loop.after(ttl, () -> read(wanted));
            } else {
                stop(() -> { });
            }
        });
    }

    private void onRefusal(EtcdException refusal) {
        if (refusal.getErrorCode() == ErrorCode.NOT_FOUND) {
            startOver(Duration.ZERO);
        } else if (!started.completeExceptionally(refusal)
                && Failures.report("the registration " + key.toString(UTF_8), refusal)) {
            startOver(Loop.REFUSAL_PAUSE);
        } else {
            stop(() -> { });
        }
    }

    private void startOver(Duration pause) {
        stop(() -> { });
        Loop.after(pause, this::register);
    }

    private void stop(Runnable onDone) {
        if (watch != null) {
            watch.close();
        }
        if (lease == null) {
            onDone.run();
        } else {
            lease.revoke(onDone);
            lease = null;
        }
    }

    /// Deletes the key. Waits up to two seconds for the cluster, and then goes on in the
    /// background.
    @Override
    public void close() {
        var deleted = new CompletableFuture<Void>();
        Loop.run(() -> {
            isClosed = true;
            stop(() -> deleted.complete(null));
        });
        Loop.awaitCleanUp(deleted);
    }
}
