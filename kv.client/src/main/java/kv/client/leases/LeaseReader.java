package kv.client.leases;

import java.util.Comparator;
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

    /// A part of the leases.
    ///
    /// @param total the number of leases that match
    /// @param leases the first of them, those with the least time first
    public record Page(int total, List<LeaseView> leases) {
    }

    private record Asked(long id, AwaitedReply<LeaseTimeToLiveResponse> reply) {
    }

    /// Lists the first leases with their keys and the time that they have left. It requests each
    /// of them, in parallel, so `limit` should be small.
    ///
    /// @param digits what their ids in hexadecimal must contain
    /// @throws KvException if the leases cannot be listed
    public Page first(int limit, String digits) {
        List<LeaseStatus> all = caller.ask(LeaseService.class, LeaseService::leaseLeases,
                LeaseLeasesRequest.getDefaultInstance()).getLeasesList().stream()
                .filter(lease -> Long.toHexString(lease.getID()).contains(digits)).toList();
        List<Asked> asked = all.stream().limit(limit)
                .map(lease -> ask(lease.getID(), true)).toList();
        return new Page(all.size(), asked.stream().map(LeaseReader::view)
                .filter(lease -> !lease.expired())
                .sorted(Comparator.comparing(LeaseView::remainingSeconds)).toList());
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

    private static LeaseView view(Asked asked) {
        try {
            LeaseTimeToLiveResponse lease = asked.reply().await();
            return new LeaseView(asked.id(), lease.getGrantedTTL(), lease.getTTL(),
                    List.copyOf(lease.getKeysList()), Optional.empty());
        } catch (KvException refusal) {
            if (refusal.status() != StatusCode.PERMISSION_DENIED) {
                throw refusal;
            }
            return new LeaseView(asked.id(), 0, 0, List.of(), Optional.of(refusal.getMessage()));
        }
    }
}
