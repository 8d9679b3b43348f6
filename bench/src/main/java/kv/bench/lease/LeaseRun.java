package kv.bench.lease;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.service.ClientCall;
import kv.api.service.Reply;
import kv.api.service.RequestSink;
import kv.bench.load.Clients;
import kv.bench.load.Responses;

/// Grants and renews one set of leases. An instance is used for one run. Responses arrive on the
/// event loops of the connections.
public final class LeaseRun {

    private static final int WINDOW = 500;
    private static final long NS_PER_SECOND = 1_000_000_000L;

    private final Clients clients;
    private final Plan plan;
    private final long[] ttls;
    private final long[] deadlinesNs;
    private final long[] earliestNs;
    private final AtomicReference<RuntimeException> failure = new AtomicReference<>();

    /// The parameters of a run.
    ///
    /// @param firstId id of the first lease; the ids of the others follow
    /// @param ttlS time until the first lease expires, in seconds
    /// @param spreadS time between the first and the last expiry, in seconds; with 0, all expire
    ///        within one second, `ttlS` after the first grant, unless they are renewed
    /// @param keyed whether each lease has a key
    /// @param inFlight number of concurrent grants
    /// @param streams number of streams for renewals
    public record Plan(long firstId, int count, int ttlS, int spreadS, boolean keyed, int inFlight,
            int streams) {

        long ttl(int number, long sinceNs) {
            return spreadS == 0 ? Math.max(1, ttlS - sinceNs / NS_PER_SECOND)
                    : ttlS + (long) number * spreadS / count;
        }

        long id(int number) {
            return firstId + number;
        }
    }

    public LeaseRun(Clients clients, Plan plan) {
        this.clients = clients;
        this.plan = plan;
        this.ttls = new long[plan.count()];
        this.deadlinesNs = new long[plan.count()];
        this.earliestNs = new long[plan.count()];
    }

    /// The latest time at which each lease must expire, computed from the response, on the scale of
    /// [System#nanoTime()].
    long[] deadlinesNs() {
        return deadlinesNs;
    }

    /// The earliest time at which each lease may expire, computed from the request, on the scale of
    /// [System#nanoTime()].
    long[] earliestNs() {
        return earliestNs;
    }

    /// Grants all leases.
    ///
    /// @return the duration in seconds
    /// @throws IllegalStateException if the grants took so long that the first lease may have
    ///     expired
    public double grant() {
        long from = System.nanoTime();
        AtomicInteger next = new AtomicInteger();
        Semaphore free = new Semaphore(plan.inFlight());
        for (int i = 0; i < plan.inFlight(); i++) {
            free.acquireUninterruptibly();
            new Granter(i, next, free, from).send();
        }
        free.acquireUninterruptibly(plan.inFlight());
        double seconds = end(from);
        if (seconds >= plan.ttlS() - 1) {
            throw new IllegalStateException("granting took " + Math.round(seconds)
                    + " s; let the leases live longer than that");
        }
        return seconds;
    }

    /// Renews all leases, with one stream per connection.
    ///
    /// @return the duration in seconds
    public double renew() throws InterruptedException {
        long from = System.nanoTime();
        CountDownLatch streams = new CountDownLatch(plan.streams());
        for (int i = 0; i < plan.streams(); i++) {
            new Renewer(i, streams).begin();
        }
        streams.await();
        return end(from);
    }

    private double end(long from) {
        if (failure.get() != null) {
            throw failure.get();
        }
        return (System.nanoTime() - from) / 1e9;
    }

    private long end(int number) {
        return System.nanoTime() + ttls[number] * NS_PER_SECOND;
    }

    /// Grants leases one after the other. Several granters run concurrently.
    private final class Granter {

        private final int connection;
        private final AtomicInteger next;
        private final Semaphore free;
        private final long fromNs;

        Granter(int connection, AtomicInteger next, Semaphore free, long fromNs) {
            this.connection = connection;
            this.next = next;
            this.free = free;
            this.fromNs = fromNs;
        }

        void send() {
            int number = next.getAndIncrement();
            if (number >= plan.count()) {
                free.release();
                return;
            }
            ttls[number] = plan.ttl(number, System.nanoTime() - fromNs);
            earliestNs[number] = end(number);
            LeaseGrantRequest request = LeaseGrantRequest.newBuilder()
                    .setID(plan.id(number)).setTTL(ttls[number]).build();
            clients.leases(connection).leaseGrant(ClientCall.unlimited(), request,
                    then((LeaseGrantResponse answer) -> granted(number)));
        }

        private void granted(int number) {
            deadlinesNs[number] = end(number);
            if (!plan.keyed()) {
                send();
                return;
            }
            PutRequest request = PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("leased/" + plan.id(number)))
                    .setLease(plan.id(number)).build();
            clients.kv(connection).put(ClientCall.unlimited(), request,
                    then((PutResponse answer) -> send()));
        }

        private <M extends MessageLite> Reply<M> then(Consumer<M> action) {
            return new Reply<>() {
                @Override
                public void complete(M message) {
                    action.accept(message);
                }

                @Override
                public void fail(KvException refusal) {
                    failure.compareAndSet(null, refusal);
                    free.release();
                }
            };
        }
    }

    /// A stream that renews every n-th lease, several at a time.
    private final class Renewer {

        private final int stream;
        private final CountDownLatch running;
        private RequestSink<LeaseKeepAliveRequest> requests;
        private int sent;
        private int answered;

        Renewer(int stream, CountDownLatch running) {
            this.stream = stream;
            this.running = running;
            this.sent = stream;
            this.answered = stream;
        }

        synchronized void begin() {
            var responses = new Responses<>(this::renewed);
            responses.end().whenComplete((_, refusal) -> {
                failure.compareAndSet(null, (RuntimeException) refusal);
                running.countDown();
            });
            requests = clients.leases(stream).leaseKeepAlive(ClientCall.unlimited(), responses);
            for (int i = 0; i < WINDOW; i++) {
                send();
            }
        }

        private void send() {
            if (sent < plan.count()) {
                earliestNs[sent] = end(sent);
                requests.next(LeaseKeepAliveRequest.newBuilder().setID(plan.id(sent)).build());
                sent += plan.streams();
                if (sent >= plan.count()) {
                    requests.halfClosed();
                }
            }
        }

        private synchronized void renewed(LeaseKeepAliveResponse answer) {
            if (answer.getTTL() <= 0) {
                failure.compareAndSet(null, new IllegalStateException(
                        "lease " + answer.getID() + " was gone before it was renewed"));
            }
            deadlinesNs[answered] = end(answered);
            answered += plan.streams();
            send();
        }
    }
}
