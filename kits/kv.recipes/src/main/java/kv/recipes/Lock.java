package kv.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/// A fair lock that excludes threads as well as processes. Thread-safe.
///
/// ```java
/// var lock = new Lock(client, "app/lock", Duration.ofSeconds(15));
/// try (Hold hold = lock.acquire(Duration.ofMinutes(1))) {
///     hold.put("app/job", "done");
/// }
/// ```
///
/// Each call queues with a key and a lease of its own, so the lock is not reentrant. It competes
/// with `kvsh lock`, `etcdctl lock`, Go's `concurrency.Mutex` and the Lock service. A call that
/// throws takes its key out of the queue, as [Hold#close()] does.
public final class Lock {

    private final KeyQueue queue;

    /// Creates a lock, without a request. It needs no closing.
    ///
    /// @param name every key that begins with the name and a slash counts as part of the queue
    /// @param ttl how long the lock stays blocked after its holder has died; rounded up to seconds
    public Lock(Client client, String name, Duration ttl) {
        queue = new KeyQueue(client, name, ttl);
    }

    /// Waits for the lock. If its lease or its key is lost meanwhile, it queues again.
    ///
    /// @param timeout includes the time of the requests; see [#tryAcquire()] for not waiting
    public Hold acquire(Duration timeout) throws InterruptedException, TimeoutException {
        return acquire(timeout, true).orElseThrow();
    }

    /// Takes the lock if nobody holds it or waits for it.
    ///
    /// @throws TimeoutException if the cluster does not answer in 30 seconds
    public Optional<Hold> tryAcquire() throws InterruptedException, TimeoutException {
        return acquire(Loop.START_WAIT, false);
    }

    private Optional<Hold> acquire(Duration timeout, boolean waits)
            throws InterruptedException, TimeoutException {
        Deadline deadline = Deadline.after(timeout);
        Optional<Hold> hold = Optional.empty();
        while (hold.isEmpty()) {
            var ticket = new Ticket(queue, ByteSequence.EMPTY);
            try {
                if (!waits && Loop.awaitDone(ticket.queued, deadline.remaining())
                        && ticket.keyAhead().isPresent()) {
                    break;
                }
                if (!Loop.awaitDone(ticket.granted, deadline.remaining())) {
                    throw timedOut(timeout, ticket.keyAhead());
                }
                hold = Loop.await(ticket.granted, Duration.ZERO);
            } finally {
                if (hold.isEmpty()) {
                    ticket.release();
                }
            }
        }
        return hold;
    }

    private TimeoutException timedOut(Duration timeout, Optional<ByteSequence> ahead) {
        return new TimeoutException(queue.name + " was not acquired in " + timeout.toMillis()
                + " ms: " + ahead.map(key -> "it was queued behind the key " + key.toString(UTF_8))
                        .orElse(timeout.isPositive() ? "the cluster has not answered"
                                : "that is no time for a request, so use tryAcquire()"));
    }
}
