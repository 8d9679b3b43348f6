package kv.plugin.proxy.grpc.lease;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveResponse;
import kv.api.service.CallContext;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.plugin.proxy.grpc.member.Caller;
import kv.plugin.proxy.grpc.member.Members;

/// Renews leases for all clients. Those with the same permissions share a [RenewalStream]. Any
/// thread may call it; its state is confined to the executor.
public final class SharedRenewals {

    private final ScheduledExecutorService thread;
    private final Members members;
    private final Map<Caller, RenewalStream> streams = new HashMap<>();

    /// @param thread runs the tasks, one at a time
    public SharedRenewals(ScheduledExecutorService thread, Members members) {
        this.thread = thread;
        this.members = members;
    }

    /// Serves one client's stream of `LeaseKeepAlive`.
    public RequestSink<LeaseKeepAliveRequest> open(
            CallContext call, ReplyStream<LeaseKeepAliveResponse> reply) {
        Caller caller = Caller.of(call);
        thread.execute(() -> streams.computeIfAbsent(caller, this::newStream).join(reply));
        call.onCancel(() -> tell(caller, stream -> stream.leave(reply)));
        return new RequestSink<>() {
            @Override
            public void next(LeaseKeepAliveRequest request) {
                tell(caller, stream -> stream.renew(request.getID(), reply));
            }

            @Override
            public void halfClosed() {
                tell(caller, stream -> stream.finish(reply));
            }
        };
    }

    private RenewalStream newStream(Caller caller) {
        return new RenewalStream(thread, members, caller, () -> streams.remove(caller));
    }

    private void tell(Caller caller, Consumer<RenewalStream> task) {
        thread.execute(() -> Optional.ofNullable(streams.get(caller)).ifPresent(task));
    }
}
