package kv.shell.command.tree;

import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.service.LeaseService;
import kv.client.copy.Leases;
import kv.client.leases.LeaseReader;
import kv.shell.session.Connection;

/// The leases behind a connection.
record ConnectedLeases(Connection connection) implements Leases {

    @Override
    public long ttl(long id) {
        return connection.read(true, caller -> new LeaseReader(caller).grantedSeconds(id));
    }

    @Override
    public long grant(long id, long ttl) {
        LeaseGrantRequest request = LeaseGrantRequest.newBuilder().setID(id).setTTL(ttl).build();
        try {
            return connection.<LeaseService, LeaseGrantResponse>call(LeaseService.class,
                    (service, call, reply) -> service.leaseGrant(call, request, reply)).getID();
        } catch (KvException refusal) {
            if (refusal.code().filter(ErrorCode.LEASE_EXISTS::equals).isEmpty()) {
                throw refusal;
            }
            return id;
        }
    }
}
