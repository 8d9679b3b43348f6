package kv.member.service.concurrency;

import java.util.function.BooleanSupplier;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.v3lockpb.LockRequest;
import kv.api.pb.v3lockpb.LockResponse;
import kv.api.pb.v3lockpb.UnlockRequest;
import kv.api.pb.v3lockpb.UnlockResponse;
import kv.api.service.CallContext;
import kv.api.service.LockService;
import kv.api.service.Reply;
import kv.api.service.Services;

/// `v3lockpb.Lock`. Any event loop.
public final class MemberLock implements LockService {

    private final LocalServices.Backend backend;

    /// @param services this member's services, of which KV, lease and watch are used
    /// @param allClaim returns whether all members claim a key before they grant it
    public MemberLock(
            Services services, PermissionCheck permissions, BooleanSupplier allClaim) {
        backend = LocalServices.Backend.of(services, permissions, allClaim);
    }

    @Override
    public void lock(CallContext call, LockRequest request, Reply<LockResponse> reply) {
        new LockAttempt(backend, call, request, reply).start(request.getLease());
    }

    /// Releases a lock by deleting its key. As in etcd, does not check who holds the lock, and
    /// succeeds if the key does not exist.
    @Override
    public void unlock(CallContext call, UnlockRequest request, Reply<UnlockResponse> reply) {
        new LocalServices(backend, call, reply::fail).delete(
                DeleteRangeRequest.newBuilder().setKey(request.getKey()).build(),
                deleted -> reply.complete(
                        UnlockResponse.newBuilder().setHeader(deleted.getHeader()).build()));
    }
}
