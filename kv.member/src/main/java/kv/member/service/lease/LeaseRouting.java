package kv.member.service.lease;

import com.google.protobuf.InvalidProtocolBufferException;
import java.net.URI;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveResponse;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveResponse;
import kv.api.service.CallContext;
import kv.api.service.ClientCall;
import kv.member.consensus.RaftLoop;
import kv.member.lease.LeaderLeases;
import kv.member.lease.LeaseLoop;
import kv.member.lease.Renewal;
import kv.member.loop.Clock;
import kv.member.peer.LeaseMessages;
import kv.member.peer.Network;
import kv.member.service.ServiceContext;
import kv.transport.peer.client.PeerAnswer;
import kv.transport.peer.client.PeerRequest;

/// Answers requests about the remaining time of leases, which only the leader knows: here if this
/// member leads, otherwise by a request to the leader's peer port. Repeats the request until it
/// succeeds or times out. Any thread.
public final class LeaseRouting implements LeaderLeases {

    private static final long PAUSE_MS = 50;
    private static final long ASK_MS = 2_000;
    private static final Set<ErrorCode> MOVED =
            EnumSet.of(ErrorCode.LEADER_CHANGED, ErrorCode.NO_LEADER, ErrorCode.NOT_LEADER);
    /// A renewal that waits for the leader takes more than a kilobyte.
    private static final int MANY_RENEWALS = 2_048;
    private static final int MAX_KEY_LISTS = 4;
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;

    private final ServiceContext context;
    private final LeaseTimes times;
    private final RaftLoop raft;
    private final Network network;
    private final Clock clock;
    private final long timeoutNs;
    private final AtomicInteger renewing = new AtomicInteger();
    /// The size of a list of keys is unknown until the leader has sent it, so few are fetched at
    /// a time, and only while there is memory for responses.
    private final Semaphore keyLists = new Semaphore(MAX_KEY_LISTS);

    /// @param times creates the responses if this member leads
    /// @param raft identifies the leader
    /// @param network sends requests to the leader
    /// @param timeoutNs time limit for a request
    public LeaseRouting(ServiceContext context, LeaseTimes times, RaftLoop raft, Network network,
            Clock clock, long timeoutNs) {
        this.context = context;
        this.times = times;
        this.raft = raft;
        this.network = network;
        this.clock = clock;
        this.timeoutNs = timeoutNs;
    }

    /// Whether so many renewals of all clients are under way that each should wait for its own.
    boolean busy() {
        return renewing.get() >= MANY_RENEWALS;
    }

    /// Renews a lease, on this member or on the leader.
    void renew(Renewal renewal) {
        byte[] body = LeaseKeepAliveRequest.newBuilder()
                .setID(renewal.leaseId()).build().toByteArray();
        renewing.incrementAndGet();
        Renewal.Outcome outcome = new Counted(renewal.outcome(), renewing);
        ask(new Query("/leases", body, renewal.loop()::execute,
                answer -> outcome.renewed(answer.status() == NOT_FOUND ? 0
                        : LeaseKeepAliveResponse.parseFrom(answer.body()).getTTL()),
                outcome::refused,
                refused -> renewHere(new Renewal(renewal.leaseId(), renewal.loop(),
                        new Attempt(outcome, refused))),
                clock.nowNs() + timeoutNs, false));
    }

    /// Takes a renewal out of the count when it ends.
    private record Counted(Renewal.Outcome outcome, AtomicInteger count)
            implements Renewal.Outcome {

        @Override
        public void renewed(long ttlSeconds) {
            count.decrementAndGet();
            outcome.renewed(ttlSeconds);
        }

        @Override
        public void refused(KvException reason) {
            count.decrementAndGet();
            outcome.refused(reason);
        }
    }

    /// An attempt to renew a lease on this member. If it is refused, `failed` decides whether to
    /// try again.
    private record Attempt(Renewal.Outcome outcome, Consumer<KvException> failed)
            implements Renewal.Outcome {

        @Override
        public void renewed(long ttlSeconds) {
            outcome.renewed(ttlSeconds);
        }

        @Override
        public void refused(KvException reason) {
            failed.accept(reason);
        }
    }

    /// Reports the remaining time of a lease, from this member or the leader.
    ///
    /// @param missing creates the response for a lease that does not exist
    void timeToLive(CallContext call, LeaseTimeToLiveRequest request,
            Supplier<LeaseTimeToLiveResponse> missing,
            Consumer<LeaseTimeToLiveResponse> answer, Consumer<KvException> refused) {
        ask(new Query("/leases/internal", LeaseMessages.wrap(request), Runnable::run,
                found -> answer.accept(found.status() == NOT_FOUND ? missing.get()
                        : LeaseTimeToLiveResponse.parseFrom(LeaseMessages.unwrap(found.body()))),
                refused, failed -> timeToLiveHere(call, request, answer, failed),
                clock.nowNs() + timeoutNs, request.getKeys()));
    }

    @Override
    public void renewHere(Renewal renewal) {
        if (!raft.view().leads()) {
            refuse(renewal, notPrimary());
            return;
        }
        context.reads().linearizable(ClientCall.unlimited(), () -> times.leases().renew(renewal),
                refusal -> refuse(renewal, refusal));
    }

    private static void refuse(Renewal renewal, KvException refusal) {
        renewal.loop().execute(() -> renewal.outcome().refused(refusal));
    }

    @Override
    public void timeToLiveHere(LeaseTimeToLiveRequest request,
            Consumer<LeaseTimeToLiveResponse> answer, Consumer<KvException> refused) {
        // The requests of all other members count as those of one client.
        timeToLiveHere(ClientCall.unlimited(), request, answer, refused);
    }

    private void timeToLiveHere(CallContext call, LeaseTimeToLiveRequest request,
            Consumer<LeaseTimeToLiveResponse> answer, Consumer<KvException> refused) {
        if (!raft.view().leads()) {
            refused.accept(notPrimary());
            return;
        }
        context.reads().linearizable(ClientCall.unlimited(),
                () -> times.timeToLive(call, request, answer, refused), refused::accept);
    }

    private static KvException notPrimary() {
        return new KvException(StatusCode.UNKNOWN, LeaseLoop.NOT_PRIMARY);
    }

    /// A request that only the leader can answer.
    ///
    /// @param loop the executor that calls `done` or `refused`
    /// @param done receives the leader's response, with status 200 or 404
    /// @param refused receives the error after a timeout
    /// @param here answers the request if this member leads; if that fails, it passes the error to
    ///     its argument
    private record Query(String path, byte[] body, Consumer<Runnable> loop, Done done,
            Consumer<KvException> refused, Consumer<Consumer<KvException>> here, long deadlineNs,
            boolean withKeys) {
    }

    private interface Done {

        void take(PeerAnswer answer) throws InvalidProtocolBufferException;
    }

    private void ask(Query query) {
        if (clock.nowNs() - query.deadlineNs() >= 0) {
            ErrorCode reason = raft.view().hasLeader()
                    ? ErrorCode.TIMEOUT : ErrorCode.NO_LEADER;
            query.loop().accept(
                    () -> query.refused().accept(new KvException(reason)));
            return;
        }
        if (raft.view().leads()) {
            query.here().accept(reason -> refusedHere(query, reason));
            return;
        }
        List<URI> leader = context.cluster().membership().find(raft.view().leader())
                .map(member -> member.peerUrls().stream().map(URI::create).toList())
                .orElse(List.of());
        if (leader.isEmpty() || query.withKeys() && (context.pool().memory().scarce()
                || !keyLists.tryAcquire())) {
            retryLater(query);
            return;
        }
        network.askAny(leader, url -> new PeerRequest("POST", url, query.path(),
                        Map.of("Content-Type", "application/protobuf"), query.body(), ASK_MS)
                        .asRepeatable())
                .whenComplete((answer, failure) -> {
                    if (query.withKeys()) {
                        keyLists.release();
                    }
                    if (failure == null
                            && (answer.status() == OK || answer.status() == NOT_FOUND)) {
                        query.loop().accept(() -> take(query, answer));
                    } else {
                        retryLater(query);
                    }
                });
    }

    /// Tries again if this member is no longer the leader. The error must not reach the client,
    /// which would conclude that the lease is lost although the next leader still renews it.
    private void refusedHere(Query query, KvException reason) {
        boolean leaderChanged = reason.getMessage().equals(LeaseLoop.NOT_PRIMARY)
                || reason.code().filter(MOVED::contains).isPresent();
        if (leaderChanged) {
            retryLater(query);
        } else {
            query.loop().accept(() -> query.refused().accept(reason));
        }
    }

    private static void take(Query query, PeerAnswer answer) {
        try {
            query.done().take(answer);
        } catch (InvalidProtocolBufferException e) {
            query.refused().accept(new KvException(StatusCode.UNKNOWN,
                    "lease: " + e.getMessage()));
        }
    }

    private void retryLater(Query query) {
        clock.after(PAUSE_MS, () -> ask(query));
    }
}
