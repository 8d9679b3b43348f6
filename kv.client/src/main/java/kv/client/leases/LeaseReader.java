package kv.client.leases;

import java.util.List;
import java.util.Optional;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.LeaseLeasesRequest;
import kv.api.pb.etcdserverpb.LeaseStatus;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveResponse;
import kv.api.service.AwaitedReply;
import kv.api.service.LeaseService;
import kv.client.call.Caller;

/// Reads leases. The caller blocks. Thread-safe.
///
/// @param caller makes the calls
public record LeaseReader(Caller caller) {

    private record Asked(long id, AwaitedReply<LeaseTimeToLiveResponse> reply) {
    }

    /// The IDs of all leases.
    ///
    /// @throws KvException if the user may not read the keys of one of them
    List<Long> ids() {
        return caller.ask(LeaseService.class, LeaseService::leaseLeases,
                LeaseLeasesRequest.getDefaultInstance()).getLeasesList().stream()
                .map(LeaseStatus::getID).toList();
    }

    /// Reads leases with their keys. It requests all in parallel, so they should be few.
    List<LeaseView> leases(List<Long> ids) {
        List<Asked> asked = ids.stream().map(id -> ask(id, true)).toList();
        return asked.stream().map(this::view).toList();
    }

    /// Reads one lease with its keys.
    ///
    /// @throws KvException if it cannot be read
    public LeaseView lease(long id) {
        return view(ask(id, true));
    }

    /// Whether a lease exists.
    ///
    /// @throws KvException if that cannot be read
    public boolean exists(long id) {
        return ask(id, false).reply().await().getTTL() >= 0;
    }

    /// The seconds that a renewal gives a lease; 0 if it has ended.
    ///
    /// @throws KvException if that cannot be read
    public long grantedSeconds(long id) {
        LeaseTimeToLiveResponse lease = ask(id, false).reply().await();
        return lease.getTTL() > 0 ? lease.getGrantedTTL() : 0;
    }

    private Asked ask(long id, boolean keys) {
        return new Asked(id, caller.start(LeaseService.class, LeaseService::leaseTimeToLive,
                LeaseTimeToLiveRequest.newBuilder().setID(id).setKeys(keys).build()));
    }

    private LeaseView view(Asked asked) {
        try {
            LeaseTimeToLiveResponse lease = asked.reply().await();
            return new LeaseView(asked.id(), lease.getGrantedTTL(), lease.getTTL(),
                    List.copyOf(lease.getKeysList()), Optional.empty());
        } catch (KvException refusal) {
            if (refusal.status() != StatusCode.PERMISSION_DENIED) {
                throw refusal;
            }
            LeaseTimeToLiveResponse times = ask(asked.id(), false).reply().await();
            return new LeaseView(asked.id(), times.getGrantedTTL(), times.getTTL(), List.of(),
                    Optional.of(refusal.getMessage()));
        }
    }
}
