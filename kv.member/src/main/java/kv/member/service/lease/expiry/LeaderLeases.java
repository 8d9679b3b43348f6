package kv.member.service.lease.expiry;

import java.util.function.Consumer;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveResponse;
import kv.api.service.CallContext;

/// Handles lease requests that other members have forwarded to this one because it leads. Any
/// thread.
public interface LeaderLeases {

    /// Renews a lease. If this member does not lead, refuses with etcd's error text.
    void renewHere(Renewal renewal);

    /// Renews many leases, if this member leads.
    ///
    /// @param answer receives a TTL for each id: 0 if the lease does not exist, and a negative one
    ///     if the lease needs a request of its own
    void renewAllHere(long[] ids, Consumer<long[]> answer, Consumer<KvException> refused);

    /// Reports the remaining time of a lease, if this member leads.
    ///
    /// @param answer receives the response; its granted TTL is 0 if the lease does not exist
    void timeToLiveHere(CallContext call, LeaseTimeToLiveRequest request,
            Consumer<LeaseTimeToLiveResponse> answer, Consumer<KvException> refused);
}
