package kv.member.service.lease;

import com.google.protobuf.ByteString;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.LeaseLeasesResponse;
import kv.api.pb.etcdserverpb.LeaseStatus;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveResponse;
import kv.member.lease.LeaseLoop;
import kv.member.service.ReadLane;
import kv.member.service.ServiceContext;
import kv.store.lease.Lease;
import kv.store.lease.Lessor;

/// Creates responses about leases from the replicated leases and the remaining times on the leader.
/// Any thread.
///
/// @param leases the loop that counts the remaining time
public record LeaseTimes(ServiceContext context, LeaseLoop leases) {

    private static final long NS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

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
    void timeToLive(LeaseTimeToLiveRequest request, Consumer<LeaseTimeToLiveResponse> answer,
            Consumer<KvException> refused) {
        ReadLane lane = request.getKeys() ? ReadLane.LARGE : ReadLane.SHORT;
        leases.whenCurrent(task -> context.pool().run(lane, task, refused::accept),
                () -> answer.accept(timeToLive(request)));
    }

    /// Creates the response about an existing lease.
    ///
    /// @throws KvException if this member does not count the lease's time
    private LeaseTimeToLiveResponse timeToLive(LeaseTimeToLiveRequest request) {
        LeaseTimeToLiveResponse.Builder response = start(request);
        Lessor lessor = context.view().get().lessor();
        Optional<Lease> found = lessor.find(request.getID());
        if (found.isPresent()) {
            Lease lease = found.get();
            long remainingNs = leases.remainingNs(lease);
            if (remainingNs == Long.MAX_VALUE) {
                throw new KvException(ErrorCode.LEADER_CHANGED);
            }
            response.setTTL(remainingNs / NS_PER_SECOND).setGrantedTTL(lease.grantedTtlSeconds());
            if (request.getKeys()) {
                lessor.keys(lease.id()).forEach(key -> response.addKeys(ByteString.copyFrom(key)));
            }
        }
        return response.build();
    }

    /// Lists all leases. As in etcd, the first ones are those that expire first.
    LeaseLeasesResponse list() {
        LeaseLeasesResponse.Builder response =
                LeaseLeasesResponse.newBuilder().setHeader(context.header());
        context.view().get().lessor().all()
                .map(lease -> new Listed(lease.id(), leases.remainingNs(lease)))
                .sorted(Comparator.comparingLong(Listed::remainingNs).thenComparingLong(Listed::id))
                .map(Listed::id).distinct()
                .forEach(id -> response.addLeases(LeaseStatus.newBuilder().setID(id)));
        return response.build();
    }
}
