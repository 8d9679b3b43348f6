package kv.admin.keys;

import kv.admin.frame.Call;
import kv.admin.frame.Parameter.Type;
import kv.admin.frame.TypedNumbers;
import kv.admin.frame.Visit;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.service.LeaseService;

/// When the keys of a lease expire.
///
/// @param seconds the time that the lease has left; negative if it has ended
record Expiry(long seconds) {

    static Call call() {
        return Call.read("keys/expiry", "Returns the time that the lease of a key has left.")
                .needs("lease", Type.STRING, "The lease in hex.")
                .returns(Expiry.class, Expiry::read);
    }

    /// Without the lease's keys, of which the user may be allowed to read only some.
    private static Expiry read(Visit visit) {
        long lease = TypedNumbers.leaseId(visit.values().text("lease"));
        return new Expiry(visit.ask(LeaseService.class, LeaseService::leaseTimeToLive,
                LeaseTimeToLiveRequest.newBuilder().setID(lease).build()).getTTL());
    }
}
