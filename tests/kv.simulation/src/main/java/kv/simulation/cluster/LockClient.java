package kv.simulation.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeResponse;
import kv.api.pb.v3electionpb.CampaignRequest;
import kv.api.pb.v3electionpb.CampaignResponse;
import kv.api.pb.v3electionpb.ResignRequest;
import kv.api.pb.v3electionpb.ResignResponse;
import kv.api.pb.v3lockpb.LockRequest;
import kv.api.pb.v3lockpb.LockResponse;
import kv.api.pb.v3lockpb.UnlockRequest;
import kv.api.pb.v3lockpb.UnlockResponse;
import kv.api.service.ElectionService;
import kv.api.service.LockService;
import kv.simulation.checker.LockChecker;
import kv.simulation.world.ImpatientCall;

/// A client that contends for one lock queue with `Lock` and `Campaign`. It often gives up a call
/// and calls again with the same lease at any member, while the first member learns of the
/// cancellation late.
final class LockClient {

    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);
    /// The choices for the longest delay: about the duration of a write, of another client's hold
    /// on the lock, and of a leader election.
    private static final long[] DELAYS_NS = {10 * MS, 300 * MS, 1_500 * MS};
    private static final long WRITE_PATIENCE_NS = 3_000 * MS;
    private static final long LEASE_SECONDS = 10;

    private final Cluster cluster;
    private final SplittableRandom random;
    private final Caller caller;
    private final LockChecker checker;
    private long leaseId;
    private boolean stopped;

    /// One call, which ends for the client with its response or when the client gives up.
    private static final class Attempt {

        private Runnable cancelAtMember = () -> { };
        private boolean ended;

        void endWith(Runnable next) {
            if (!ended) {
                ended = true;
                next.run();
            }
        }
    }

    /// @param firstLease the client uses the lease ids above this one
    LockClient(Cluster cluster, LockChecker checker, long firstLease) {
        this.cluster = cluster;
        this.checker = checker;
        random = cluster.world().random().split();
        caller = new Caller(cluster);
        leaseId = firstLease;
        openSession();
    }

    /// Makes the client send no more requests.
    void stop() {
        stopped = true;
    }

    private void openSession() {
        var request = LeaseGrantRequest.newBuilder().setID(++leaseId).setTTL(LEASE_SECONDS).build();
        this.<LeaseGrantResponse>ask(WRITE_PATIENCE_NS, (services, call, reply) ->
                        LeaseClient.leases(services).leaseGrant(call, request, reply),
                _ -> acquire(), () -> afterRandomDelay(this::openSession));
    }

    private void acquire() {
        if (!cluster.checkers().committedLog().model().hasLease(leaseId)) {
            openSession();
        } else if (random.nextBoolean()) {
            lock();
        } else {
            campaign();
        }
    }

    private void lock() {
        var request = LockRequest.newBuilder().setName(LockChecker.NAME).setLease(leaseId).build();
        this.<LockResponse>ask(randomDelayNs(), (services, call, reply) ->
                services.find(LockService.class).orElseThrow().lock(call, request, reply),
                response -> {
                    checker.onGranted(leaseId, response.getKey(),
                            response.getHeader().getRevision());
                    var unlock = UnlockRequest.newBuilder().setKey(response.getKey()).build();
                    this.<UnlockResponse>holdAndRelease((services, call, reply) -> services
                            .find(LockService.class).orElseThrow().unlock(call, unlock, reply));
                }, this::retry);
    }

    private void campaign() {
        var request = CampaignRequest.newBuilder().setName(LockChecker.NAME).setLease(leaseId)
                .setValue(ByteString.copyFromUtf8("v".repeat(random.nextInt(2)))).build();
        this.<CampaignResponse>ask(randomDelayNs(), (services, call, reply) ->
                services.find(ElectionService.class).orElseThrow().campaign(call, request, reply),
                response -> {
                    checker.onGranted(
                            leaseId, response.getLeader().getKey(), response.getLeader().getRev());
                    var resign = ResignRequest.newBuilder().setLeader(response.getLeader()).build();
                    this.<ResignResponse>holdAndRelease((services, call, reply) -> services
                            .find(ElectionService.class).orElseThrow().resign(call, resign, reply));
                }, this::retry);
    }

    private void retry() {
        cluster.world().timeline().after(random.nextLong(100 * MS), this::acquire);
    }

    private <M extends MessageLite> void holdAndRelease(Caller.Asking<M> release) {
        afterRandomDelay(() -> {
            checker.onReleasing(leaseId);
            ask(WRITE_PATIENCE_NS, release, _ -> afterRandomDelay(this::acquire),
                    this::replaceSession);
        });
    }

    /// Revokes the lease and opens a new session. A release that got no response may still take
    /// effect, and would then delete a later key of the same lease.
    private void replaceSession() {
        var request = LeaseRevokeRequest.newBuilder().setID(leaseId).build();
        this.<LeaseRevokeResponse>ask(WRITE_PATIENCE_NS, (services, call, reply) ->
                        LeaseClient.leases(services).leaseRevoke(call, request, reply),
                _ -> openSession(), this::openSession);
    }

    /// Sends a request to a random running member.
    ///
    /// @param failed runs after an error, or when the client gives up
    private <M extends MessageLite> void ask(
            long patienceNs, Caller.Asking<M> request, Consumer<M> answered, Runnable failed) {
        if (stopped) {
            return;
        }
        var attempt = new Attempt();
        cluster.world().timeline().after(patienceNs, () -> attempt.endWith(() -> {
            afterRandomDelay(() -> attempt.cancelAtMember.run());
            failed.run();
        }));
        Machine machine = cluster.anyUp(random);
        if (machine != null) {
            caller.call(machine, cancellable(machine, request, attempt), new Caller.Outcome<>(
                    response -> attempt.endWith(() -> answered.accept(response)),
                    _ -> attempt.endWith(failed)));
        }
    }

    private static <M extends MessageLite> Caller.Asking<M> cancellable(
            Machine machine, Caller.Asking<M> request, Attempt attempt) {
        return (services, patient, reply) -> {
            var call = new ImpatientCall(patient, Long.MAX_VALUE);
            long life = machine.life();
            attempt.cancelAtMember = () -> {
                if (machine.up() && machine.life() == life) {
                    call.loop().execute(call::cancel);
                }
            };
            request.ask(services, call, reply);
        };
    }

    private void afterRandomDelay(Runnable step) {
        cluster.world().timeline().after(randomDelayNs(), step);
    }

    private long randomDelayNs() {
        return random.nextLong(DELAYS_NS[random.nextInt(DELAYS_NS.length)]);
    }
}
