package kv.member.service.lease;

import com.google.protobuf.InvalidProtocolBufferException;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveResponse;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveResponse;
import kv.api.service.CallContext;
import kv.api.service.ClientCall;
import kv.member.cluster.peer.LeaseMessages;
import kv.member.consensus.RaftLoop;
import kv.member.consensus.RaftView;
import kv.member.loop.Clock;
import kv.member.service.ServiceContext;
import kv.member.service.lease.LeaderRoutes.Route;
import kv.member.service.lease.expiry.LeaderLeases;
import kv.member.service.lease.expiry.LeaseLoop;
import kv.member.service.lease.expiry.Renewal;
import kv.store.schema.MemberRow;
import kv.transport.peer.client.PeerAnswer;

/// Answers requests about the remaining time of leases, which only the leader knows: here if this
/// member leads, otherwise by a request to the leader's peer port, for renewals in batches.
/// Repeats the request until it succeeds, times out or is cancelled: after a pause, or at once if
/// there is a new leader. Any thread.
public final class LeaseRouting implements LeaderLeases {

    private static final long PAUSE_MS = 50;
    private static final Set<ErrorCode> MOVED =
            EnumSet.of(ErrorCode.LEADER_CHANGED, ErrorCode.NO_LEADER, ErrorCode.NOT_LEADER);
    /// A renewal that waits for the leader takes more than a kilobyte.
    private static final int MANY_RENEWALS = 2_048;
    private static final String PROTOBUF = "application/protobuf";
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;

    private final ServiceContext context;
    private final LeaseTimes times;
    private final RaftLoop raft;
    private final Clock clock;
    private final long timeoutNs;
    private final AtomicInteger renewing = new AtomicInteger();
    private final LeaderRoutes routes;

    /// @param times creates the responses if this member leads
    /// @param raft identifies the leader
    /// @param routes sends requests to the leader
    /// @param timeoutNs time limit for a request
    public LeaseRouting(ServiceContext context, LeaseTimes times, RaftLoop raft,
            LeaderRoutes routes, Clock clock, long timeoutNs) {
        this.context = context;
        this.times = times;
        this.raft = raft;
        this.routes = routes;
        this.clock = clock;
        this.timeoutNs = timeoutNs;
    }

    /// Whether so many renewals of all clients are under way that each should wait for its own.
    boolean busy() {
        return renewing.get() >= MANY_RENEWALS;
    }

    /// Renews a lease, on this member or on the leader.
    void renew(CallContext call, Renewal renewal) {
        renewing.incrementAndGet();
        Renewal.Outcome outcome = new Counted(renewal.outcome(), renewing);
        var counted = new Renewal(renewal.leaseId(), renewal.loop(), outcome);
        ask(new Query(call, outcome::refused,
                refused -> renewHere(new Renewal(renewal.leaseId(), renewal.loop(),
                        new Attempt(outcome, refused))),
                (query, leader) -> leader.batcher().forward(new RenewalBatcher.ForwardedRenewal(
                        counted, () -> renewAlone(counted, query, leader.client()),
                        () -> retry(query, leader.client().view()))),
                clock.nowNs() + timeoutNs));
    }

    private void renewAlone(Renewal renewal, Query query, LeaseLeaderClient leader) {
        byte[] body = LeaseKeepAliveRequest.newBuilder()
                .setID(renewal.leaseId()).build().toByteArray();
        await(query, leader.view(), leader.post("/leases", PROTOBUF, body),
                answer -> renewal.outcome().renewed(answer.status() == NOT_FOUND ? 0
                        : LeaseKeepAliveResponse.parseFrom(answer.body()).getTTL()));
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
    /// A follower asks the leader only for the time, and lists the keys itself. It could not
    /// reserve memory for the leader's list, whose size is unknown until the list has arrived.
    void timeToLive(CallContext call, LeaseTimeToLiveRequest request,
            Consumer<LeaseTimeToLiveResponse> answer, Consumer<KvException> refused) {
        Consumer<LeaseTimeToLiveResponse> withTime = request.getKeys()
                ? time -> times.addKeys(call, request, time, answer, refused) : answer;
        Done done = found -> {
            if (found.status() == NOT_FOUND) {
                answer.accept(times.missing(request));
            } else {
                withTime.accept(
                        LeaseTimeToLiveResponse.parseFrom(LeaseMessages.unwrap(found.body())));
            }
        };
        ask(new Query(call, refused,
                failed -> timeToLiveHere(call, request, answer, failed),
                (query, leader) -> timeToLiveThere(request.getID(), query, leader.client(), done),
                clock.nowNs() + timeoutNs));
    }

    private void timeToLiveThere(long leaseId, Query query, LeaseLeaderClient leader, Done done) {
        byte[] body =
                LeaseMessages.wrap(LeaseTimeToLiveRequest.newBuilder().setID(leaseId).build());
        await(query, leader.view(), leader.post("/leases/internal", PROTOBUF, body), done);
    }

    @Override
    public void renewHere(Renewal renewal) {
        if (!raft.view().leads()) {
            refuse(renewal, notPrimary());
            return;
        }
        times.leases().arrived(renewal.leaseId());
        context.reads().confirmed(
                () -> times.leases().renew(renewal), refusal -> refuse(renewal, refusal));
    }

    @Override
    public void renewAllHere(long[] ids, Consumer<long[]> answer, Consumer<KvException> refused) {
        if (!raft.view().leads()) {
            refused.accept(notPrimary());
            return;
        }
        Arrays.stream(ids).forEach(times.leases()::arrived);
        context.reads().confirmed(
                () -> RenewalBatchResults.renew(ids, times.leases(), clock, answer), refused);
    }

    private static void refuse(Renewal renewal, KvException refusal) {
        renewal.loop().execute(() -> renewal.outcome().refused(refusal));
    }

    @Override
    public void timeToLiveHere(CallContext call, LeaseTimeToLiveRequest request,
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
    /// @param call the client's call, whose loop receives the result
    /// @param refused receives the error after a timeout
    /// @param here answers the request if this member leads; if that fails, it passes the error to
    ///     its argument
    /// @param there sends the request if another member leads
    private record Query(CallContext call, Consumer<KvException> refused,
            Consumer<Consumer<KvException>> here, BiConsumer<Query, Route> there,
            long deadlineNs) {
    }

    /// Receives the leader's response, with status 200 or 404.
    private interface Done {

        void take(PeerAnswer answer) throws InvalidProtocolBufferException;
    }

    private void ask(Query query) {
        if (query.call().cancelled() || clock.nowNs() - query.deadlineNs() >= 0) {
            ErrorCode reason = raft.view().hasLeader()
                    ? ErrorCode.TIMEOUT : ErrorCode.NO_LEADER;
            query.call().loop().execute(() -> query.refused().accept(new KvException(reason)));
            return;
        }
        RaftView view = raft.view();
        if (view.leads()) {
            query.here().accept(reason -> refusedHere(query, view, reason));
            return;
        }
        List<String> urls = context.cluster().membership().find(view.leader())
                .map(MemberRow::peerUrls).orElse(List.of());
        if (urls.isEmpty()) {
            retry(query, view);
        } else {
            query.there().accept(query, routes.routeTo(view, urls));
        }
    }

    private void await(
            Query query, RaftView asked, CompletableFuture<PeerAnswer> response, Done done) {
        response.whenComplete((answer, failure) -> {
            if (failure == null && (answer.status() == OK || answer.status() == NOT_FOUND)) {
                query.call().loop().execute(() -> take(query, done, answer));
            } else {
                retry(query, asked);
            }
        });
    }

    /// Tries again if this member is no longer the leader. The error must not reach the client,
    /// which would conclude that the lease is lost although the next leader still renews it.
    private void refusedHere(Query query, RaftView asked, KvException reason) {
        boolean leaderChanged = reason.getMessage().equals(LeaseLoop.NOT_PRIMARY)
                || reason.code().filter(MOVED::contains).isPresent();
        if (leaderChanged) {
            retry(query, asked);
        } else {
            query.call().loop().execute(() -> query.refused().accept(reason));
        }
    }

    private static void take(Query query, Done done, PeerAnswer answer) {
        try {
            done.take(answer);
        } catch (InvalidProtocolBufferException e) {
            query.refused().accept(new KvException(StatusCode.UNKNOWN,
                    "lease: " + e.getMessage()));
        }
    }

    private void retry(Query query, RaftView asked) {
        routes.changes().afterDelayOrNewLeader(asked, PAUSE_MS, () -> ask(query));
    }
}
