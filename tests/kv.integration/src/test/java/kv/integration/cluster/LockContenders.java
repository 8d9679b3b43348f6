package kv.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.pb.v3electionpb.CampaignRequest;
import kv.api.pb.v3electionpb.CampaignResponse;
import kv.api.pb.v3electionpb.LeaderKey;
import kv.api.pb.v3electionpb.ResignRequest;
import kv.api.pb.v3electionpb.ResignResponse;
import kv.api.pb.v3lockpb.LockRequest;
import kv.api.pb.v3lockpb.LockResponse;
import kv.api.pb.v3lockpb.UnlockRequest;
import kv.api.pb.v3lockpb.UnlockResponse;
import kv.harness.Await;
import kv.harness.ProcessMember;

/// Clients that contend for two locks and two elections. Each call goes to a random member. A
/// client gives up a waiting call after a random time, and calls again with the same lease.
///
/// No lease expires during a test. So from a grant until its client begins the release:
///
/// - no other client may have a grant of that name;
/// - the granted key must exist, and be the oldest of that name.
final class LockContenders implements AutoCloseable {

    private static final int CLIENTS_PER_NAME = 3;
    private static final long TTL_SECONDS = 86_400;
    private static final int MAX_HOLD_MS = 150;
    /// Shortest timeout of a lock or campaign call. Each call doubles it up to seven times, at
    /// random.
    private static final long MIN_WAIT_MS = 20;
    private static final int WAIT_STEPS = 8;
    private static final long PAUSE_AFTER_ERROR_MS = 10;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final List<ProcessMember> members;
    private final List<Resource> resources = List.of(new Resource("lock-a", false),
            new Resource("lock-b", false), new Resource("election-a", true),
            new Resource("election-b", true));
    private final List<Thread> threads = new ArrayList<>();
    private final Queue<String> violations = new ConcurrentLinkedQueue<>();
    private final AtomicLong timedOutCallCount = new AtomicLong();
    private volatile boolean stopped;

    /// A lock or an election, and how many clients believe that they hold it.
    private record Resource(String name, boolean isElection, AtomicInteger holderCount,
            AtomicLong grantCount) {

        Resource(String name, boolean isElection) {
            this(name, isElection, new AtomicInteger(), new AtomicLong());
        }
    }

    /// Starts the clients.
    LockContenders(List<ProcessMember> members) {
        this.members = members;
        for (Resource resource : resources) {
            for (int i = 0; i < CLIENTS_PER_NAME; i++) {
                threads.add(Thread.ofPlatform().daemon().start(new Contender(resource)));
            }
        }
    }

    /// Waits until each lock and election has been granted once more. Fails after a violation.
    void awaitGrants() throws IOException {
        List<Long> before = resources.stream().map(each -> each.grantCount().get()).toList();
        for (Resource resource : resources) {
            Await.until(resource.name() + " is granted", () -> !violations.isEmpty()
                    || resource.grantCount().get() > before.get(resources.indexOf(resource)));
        }
        assertEquals(List.of(), List.copyOf(violations));
    }

    /// Stops the clients, which revoke their leases. Fails after a violation.
    @Override
    public void close() throws IOException {
        stopped = true;
        for (Thread thread : threads) {
            Await.until("a contender has stopped", () -> !thread.isAlive());
        }
        System.out.printf("LockContenders: %d grants, %d calls given up%n",
                resources.stream().mapToLong(each -> each.grantCount().get()).sum(),
                timedOutCallCount.get());
        assertEquals(List.of(), List.copyOf(violations));
        assertTrue(timedOutCallCount.get() > 0, "no waiting call was given up");
    }

    private final class Contender implements Runnable {

        private final Resource resource;
        private final ByteString name;
        private final Random random = new Random();

        Contender(Resource resource) {
            this.resource = resource;
            this.name = ByteString.copyFromUtf8(resource.name());
        }

        @Override
        public void run() {
            try {
                while (!stopped) {
                    long lease = callUntilSuccess("etcdserverpb.Lease/LeaseGrant",
                            LeaseGrantRequest.newBuilder().setTTL(TTL_SECONDS).build(),
                            LeaseGrantResponse.getDefaultInstance()).getID();
                    contendWith(lease);
                    callUntilSuccess("etcdserverpb.Lease/LeaseRevoke",
                            LeaseRevokeRequest.newBuilder().setID(lease).build(),
                            LeaseRevokeResponse.getDefaultInstance());
                }
            } catch (IOException | RuntimeException | AssertionError failure) {
                violations.add(resource.name() + ": " + failure);
            }
        }

        /// Acquires and releases repeatedly, and returns after a failed release. That release may
        /// still take effect, and would then delete the key of a later grant with this lease.
        private void contendWith(long lease) throws IOException {
            while (!stopped) {
                Optional<LeaderKey> granted = acquire(lease);
                if (granted.isPresent()) {
                    hold(granted.get().getKey());
                    if (!release(granted.get())) {
                        return;
                    }
                }
            }
        }

        private Optional<LeaderKey> acquire(long lease) {
            Duration wait = Duration.ofMillis(MIN_WAIT_MS << random.nextInt(WAIT_STEPS));
            if (resource.isElection()) {
                return tryCall("v3electionpb.Election/Campaign",
                        CampaignRequest.newBuilder().setName(name).setLease(lease).build(),
                        CampaignResponse.getDefaultInstance(), wait)
                        .map(CampaignResponse::getLeader);
            }
            return tryCall("v3lockpb.Lock/Lock",
                    LockRequest.newBuilder().setName(name).setLease(lease).build(),
                    LockResponse.getDefaultInstance(), wait)
                    .map(lock -> LeaderKey.newBuilder().setKey(lock.getKey()).build());
        }

        private void hold(ByteString key) throws IOException {
            if (resource.holderCount().incrementAndGet() > 1) {
                violations.add(key.toStringUtf8() + " is granted beside another holder");
            }
            Await.pause(random.nextInt(MAX_HOLD_MS));
            RangeResponse queue = callUntilSuccess("etcdserverpb.KV/Range",
                    RangeRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8(resource.name() + "/"))
                            .setRangeEnd(ByteString.copyFromUtf8(resource.name() + "0")).build(),
                    RangeResponse.getDefaultInstance());
            if (queue.getKvsList().stream().min(Comparator.comparing(KeyValue::getCreateRevision))
                    .filter(oldest -> oldest.getKey().equals(key)).isEmpty()) {
                violations.add(key.toStringUtf8() + " is held, but is not the oldest key at"
                        + " revision " + queue.getHeader().getRevision());
            }
            resource.holderCount().decrementAndGet();
            resource.grantCount().incrementAndGet();
        }

        private boolean release(LeaderKey granted) {
            return (resource.isElection()
                    ? tryCall("v3electionpb.Election/Resign",
                            ResignRequest.newBuilder().setLeader(granted).build(),
                            ResignResponse.getDefaultInstance(), TIMEOUT)
                    : tryCall("v3lockpb.Lock/Unlock",
                            UnlockRequest.newBuilder().setKey(granted.getKey()).build(),
                            UnlockResponse.getDefaultInstance(), TIMEOUT)).isPresent();
        }

        private <M extends Message> M callUntilSuccess(String method, Message request, M like)
                throws IOException {
            var response = new AtomicReference<M>();
            Await.until(method + " succeeds", () -> {
                tryCall(method, request, like, TIMEOUT).ifPresent(response::set);
                return response.get() != null;
            });
            return response.get();
        }

        /// @return the response, or empty after an error. A repeated lease revocation that finds no
        ///     lease counts as a success
        private <M extends Message> Optional<M> tryCall(
                String method, Message request, M like, Duration limit) {
            try {
                List<M> responses = new ArrayList<>();
                members.get(random.nextInt(members.size())).rpc()
                        .serverStreaming(method, request, like, "", limit)
                        .forEachRemaining(responses::add);
                return Optional.of(responses.getFirst());
            } catch (StatusRuntimeException failure) {
                Status.Code code = failure.getStatus().getCode();
                if (code == Status.Code.DEADLINE_EXCEEDED) {
                    timedOutCallCount.incrementAndGet();
                } else {
                    Await.pause(PAUSE_AFTER_ERROR_MS);
                }
                return code == Status.Code.NOT_FOUND && request instanceof LeaseRevokeRequest
                        ? Optional.of(like) : Optional.empty();
            }
        }
    }
}
