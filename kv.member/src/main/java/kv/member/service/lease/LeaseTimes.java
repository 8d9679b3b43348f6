package kv.member.service.lease;

import com.google.protobuf.UnsafeByteOperations;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.LeaseLeasesResponse;
import kv.api.pb.etcdserverpb.LeaseStatus;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveResponse;
import kv.api.service.CallContext;
import kv.member.call.DataWithholding;
import kv.member.service.ReadLane;
import kv.member.service.ServiceContext;
import kv.member.service.lease.expiry.LeaseLoop;
import kv.store.lease.FrozenLeaseKeys;
import kv.store.lease.Lease;
import kv.store.lease.Lessor;
import kv.store.range.ReadBudget;

/// Creates responses about leases from the replicated leases and the remaining times on the leader.
/// Any thread.
///
/// @param leases the loop that counts the remaining time
/// @param betweenEntries runs a task on kvd-apply
/// @param withholdsData returns whether this member must not serve its data
public record LeaseTimes(ServiceContext context, LeaseLoop leases, Executor betweenEntries,
        BooleanSupplier withholdsData) {

    private static final long NS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

    /// Memory of a key besides its bytes, and of a lease, while a response is created.
    private static final int KEY_BYTES = 40;
    private static final int LISTED_BYTES = 64;

    private record Listed(long id, long remainingNs) {
    }

    /// Creates the response for a lease that does not exist.
    LeaseTimeToLiveResponse missing(LeaseTimeToLiveRequest request) {
        return start(request).build();
    }

    private LeaseTimeToLiveResponse.Builder start(LeaseTimeToLiveRequest request) {
        return LeaseTimeToLiveResponse.newBuilder()
                .setHeader(context.header()).setID(request.getID()).setTTL(-1);
    }

    /// Reports the remaining time of a lease, and its keys if the request asks for them. Calls
    /// `answer` or `refused` on a read thread: a lease may have a million keys, and listing them on
    /// kvd-lease would delay the renewals of all others.
    ///
    /// @param call the response counts as its memory until its loop has taken it
    void timeToLive(CallContext call, LeaseTimeToLiveRequest request,
            Consumer<LeaseTimeToLiveResponse> answer, Consumer<KvException> refused) {
        Consumer<LeaseTimeToLiveResponse> withTime = request.getKeys()
                ? time -> listKeys(call, request, time, answer, refused) : answer;
        leases.whenCurrent(Runnable::run, () -> context.pool().memory().read(call, ReadLane.SHORT,
                budget -> withTime.accept(time(request)), refused::accept));
    }

    /// Creates the response without keys.
    ///
    /// @throws KvException if this member does not count the lease's time
    private LeaseTimeToLiveResponse time(LeaseTimeToLiveRequest request) {
        LeaseTimeToLiveResponse.Builder response = start(request);
        Optional<Lease> found = context.view().get().lessor().find(request.getID());
        if (found.isPresent()) {
            Lease lease = found.get();
            long remainingNs = leases.remainingNs(lease);
            if (remainingNs == Long.MAX_VALUE) {
                throw new KvException(ErrorCode.LEADER_CHANGED);
            }
            response.setTTL(remainingNs / NS_PER_SECOND).setGrantedTTL(lease.grantedTtlSeconds());
        }
        return response.build();
    }

    /// Adds the keys of a lease to the leader's response, after a linearizable read.
    ///
    /// @param call the response counts as its memory until its loop has taken it
    void addKeys(CallContext call, LeaseTimeToLiveRequest request, LeaseTimeToLiveResponse time,
            Consumer<LeaseTimeToLiveResponse> answer, Consumer<KvException> refused) {
        context.reads().linearizable(
                call, () -> listKeys(call, request, time, answer, refused), refused);
    }

    /// Lists the keys as they are between two entries, because one entry may attach or delete many.
    /// Reports the lease as missing if it has ended since `time`.
    void listKeys(CallContext call, LeaseTimeToLiveRequest request,
            LeaseTimeToLiveResponse time, Consumer<LeaseTimeToLiveResponse> answer,
            Consumer<KvException> refused) {
        if (withholdsData.getAsBoolean()) { // the request of an etcd follower has passed no gate
            refused.accept(DataWithholding.refusal());
            return;
        }
        betweenEntries.execute(() -> {
            try {
                Optional<FrozenLeaseKeys> keys = context.view().get().lessor()
                        .freezeKeys(request.getID()).filter(any -> time.getGrantedTTL() > 0);
                context.pool().memory().read(call, ReadLane.LARGE, budget -> answer.accept(
                        keys.isPresent() ? withKeys(time, keys.get(), budget) : missing(request)),
                        refused);
            } catch (KvException refusal) {
                refused.accept(refusal);
            }
        });
    }

    private static LeaseTimeToLiveResponse withKeys(
            LeaseTimeToLiveResponse time, FrozenLeaseKeys keys, ReadBudget budget) {
        LeaseTimeToLiveResponse.Builder response = time.toBuilder();
        keys.forEach(key -> {
            budget.take(key.length + KEY_BYTES);
            response.addKeys(UnsafeByteOperations.unsafeWrap(key));
        });
        return response.build();
    }

    /// Lists all leases. As in etcd, the first ones are those that expire first.
    LeaseLeasesResponse list(ReadBudget budget) {
        Lessor lessor = context.view().get().lessor();
        budget.take((long) LISTED_BYTES * lessor.count());
        Listed[] listed = lessor.all()
                .map(lease -> new Listed(lease.id(), leases.remainingNs(lease)))
                .sorted(Comparator.comparingLong(Listed::id)).toArray(Listed[]::new);
        LeaseLeasesResponse.Builder response =
                LeaseLeasesResponse.newBuilder().setHeader(context.header());
        // A lease that was revoked and granted again meanwhile may have been found twice.
        IntStream.range(0, listed.length)
                .filter(at -> at == 0 || listed[at].id() != listed[at - 1].id())
                .mapToObj(at -> listed[at]).sorted(Comparator.comparingLong(Listed::remainingNs))
                .forEach(lease -> response.addLeases(LeaseStatus.newBuilder().setID(lease.id())));
        return response.build();
    }
}
