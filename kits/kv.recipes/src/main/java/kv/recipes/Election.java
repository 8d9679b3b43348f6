package kv.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.options.GetOption;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;

/// A candidate that stands until it is closed, and again after each loss. It competes with
/// `kvsh elect`, `etcdctl elect`, Go's `concurrency.Election` and the Election service.
/// Thread-safe.
public final class Election implements AutoCloseable {

    private final KeyQueue queue;
    private final ByteSequence value;
    private final Listener listener;
    private final Thread thread = Loop.newThread("kv-recipes-election", this::run);
    private final CompletableFuture<Void> closing = new CompletableFuture<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private volatile Ticket ticket;

    /// Learns of each turn as the leader. One thread calls the two methods alternately, and the
    /// candidate stands again only after both have returned.
    @FunctionalInterface
    public interface Listener {

        /// Starts the leader's work, or does it while [Hold#isHeld()]. A return keeps the
        /// leadership. To step down and stand again, close the hold, or throw.
        void onElected(Hold leadership) throws Exception;

        /// Stops the leader's work. It runs when the hold has ended and `onElected` has returned.
        /// If `onElected` may block, use [Hold#onLoss] to wake it.
        default void onDeposed() {
        }
    }

    private Election(KeyQueue queue, String value, Listener listener) {
        this.queue = queue;
        this.value = ByteSequence.from(value, UTF_8);
        this.listener = listener;
        this.ticket = new Ticket(queue, this.value);
    }

    /// Joins an election, and returns when the candidate is in its queue.
    ///
    /// @param name every key that begins with the name and a slash counts as a candidate
    /// @param value what others see while this candidate leads, such as its address
    /// @param ttl how long there is no leader after the leader has died; rounded up to seconds
    /// @throws TimeoutException if the cluster does not answer in 30 seconds
    public static Election stand(Client client, String name, String value, Duration ttl,
            Listener listener) throws InterruptedException, TimeoutException {
        var election = new Election(new KeyQueue(client, name, ttl), value, listener);
        Loop.awaitStart(election.ticket.queued, Loop.START_WAIT, election.ticket::release);
        election.thread.start();
        return election;
    }

    /// Reads the value of an election's leader; empty if nobody stands.
    public static Optional<String> leader(Client client, String name, Duration timeout)
            throws InterruptedException, TimeoutException {
        var kv = client.getKVClient();
        GetOption oldest = GetOption.builder().isPrefix(true).withLimit(1)
                .withSortField(GetOption.SortTarget.CREATE)
                .withSortOrder(GetOption.SortOrder.ASCEND).build();
        return Call.await(() -> kv.get(ByteSequence.from(name + "/", UTF_8), oldest), true, timeout)
                .getKvs().stream().findFirst().map(first -> first.getValue().toString(UTF_8));
    }

    /// The hold of this candidate, if it leads now. It sends no request.
    public Optional<Hold> leadership() {
        return ticket.granted.exceptionally(refusal -> Optional.empty()).getNow(Optional.empty())
                .filter(Hold::isHeld);
    }

    private void run() {
        try {
            while (takeTurn()) {
                ticket = new Ticket(queue, value);
                if (closing.isDone()) {
                    ticket.lose();
                }
            }
        } finally {
            closed.complete(null);
        }
    }

    /// Returns whether to stand again.
    private boolean takeTurn() {
        boolean isFine = false;
        try {
            isFine = ticket.granted.join().filter(Hold::isHeld).map(this::lead).orElse(true);
        } catch (CompletionException e) {
            if (!Failures.report("the candidate of " + queue.name, Failures.of(e))) {
                return false;
            }
        } finally {
            ticket.release();
        }
        if (!isFine) {
            Loop.awaitCleanUp(closing, Loop.REFUSAL_PAUSE);
        }
        return !closing.isDone();
    }

    /// Returns false if the listener has failed.
    private boolean lead(Hold hold) {
        boolean isFine = tell(() -> listener.onElected(hold));
        if (!isFine) {
            ticket.lose();
        }
        ticket.lost.join();
        Thread.interrupted(); // an interrupt that was meant for this turn must not end the next
        return tell(listener::onDeposed) && isFine;
    }

    private interface Step {
        void run() throws Exception;
    }

    private boolean tell(Step step) {
        try {
            step.run();
            return true;
        } catch (HoldLostException e) {
            return false;
        } catch (Exception | Error e) {
            Loop.LOG.log(Level.WARNING, "the listener of " + queue.name + " has failed", e);
            return false;
        }
    }

    /// Leaves the election. A leader loses its hold, and its listener has up to one TTL to return
    /// before the next candidate is elected.
    @Override
    public void close() {
        closing.complete(null);
        ticket.lose();
        if (Thread.currentThread() != thread) {
            Loop.awaitCleanUp(closed, queue.ttl);
        }
    }
}
