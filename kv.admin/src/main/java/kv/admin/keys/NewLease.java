package kv.admin.keys;

import kv.admin.frame.Visit;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.service.LeaseService;

/// The lease of a key that is to expire after a duration. If the key's write ends with an error,
/// the lease stays until it expires, because the key may have been written. Stateless.
public final class NewLease {

    private NewLease() {
    }

    /// Returns the ID of a new lease.
    public static long grant(Visit visit, long seconds) {
        return visit.ask(LeaseService.class, LeaseService::leaseGrant,
                LeaseGrantRequest.newBuilder().setTTL(seconds).build()).getID();
    }

    /// Ends a lease whose key was not written. Does not wait, because it may have expired already.
    public static void discard(Visit visit, long lease) {
        visit.cluster().start(LeaseService.class, LeaseService::leaseRevoke,
                LeaseRevokeRequest.newBuilder().setID(lease).build());
    }
}
