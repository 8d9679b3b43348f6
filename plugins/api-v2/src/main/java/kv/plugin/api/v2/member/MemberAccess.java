package kv.plugin.api.v2.member;

import com.google.protobuf.MessageLite;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AuthUserListRequest;
import kv.api.pb.etcdserverpb.AuthUserListResponse;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberAddResponse;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.MemberRemoveRequest;
import kv.api.pb.etcdserverpb.MemberRemoveResponse;
import kv.api.pb.etcdserverpb.MemberUpdateRequest;
import kv.api.pb.etcdserverpb.MemberUpdateResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.AuthService;
import kv.api.service.CallContext;
import kv.api.service.ClusterService;
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.api.service.Services;
import kv.api.service.WatchService;

/// Calls the v3 services of this member. Each response is delivered as a separate task of one
/// executor, except that of [#statusOnAnyThread]. Any thread.
public final class MemberAccess {

    private final KvService kv;
    private final WatchService watch;
    private final MaintenanceService maintenance;
    private final ClusterService cluster;
    private final AuthService auth;
    private final Executor executor;

    /// @param executor the executor that runs the callbacks for responses
    public MemberAccess(Services services, Executor executor) {
        this.kv = services.find(KvService.class).orElseThrow();
        this.watch = services.find(WatchService.class).orElseThrow();
        this.cluster = services.find(ClusterService.class).orElseThrow();
        this.maintenance = services.find(MaintenanceService.class).orElseThrow();
        this.auth = services.find(AuthService.class).orElseThrow();
        this.executor = executor;
    }

    /// The executor that runs the callbacks for responses.
    public Executor executor() {
        return executor;
    }

    /// Reads keys (`Range`).
    public void range(RangeRequest request, Consumer<RangeResponse> done,
            Consumer<KvException> failed) {
        start(() -> kv.range(call(), request, reply(done, failed)), failed);
    }

    /// Changes keys in a transaction (`Txn`).
    ///
    /// @param givenUp whether the transaction must no longer be proposed; asked on any thread
    public void txn(TxnRequest request, BooleanSupplier givenUp, Consumer<TxnResponse> done,
            Consumer<KvException> failed) {
        var call = new MemberCall(executor, givenUp);
        start(() -> kv.txn(call, request, reply(done, failed)), failed);
    }

    /// Requests the status of this member (`Status`).
    public void status(Consumer<StatusResponse> done, Consumer<KvException> failed) {
        start(() -> maintenance.status(
                call(), StatusRequest.getDefaultInstance(), reply(done, failed)), failed);
    }

    /// Like [#status], for callbacks that may run on any thread. The member answers at once.
    public void statusOnAnyThread(Consumer<StatusResponse> done, Consumer<KvException> failed) {
        start(() -> maintenance.status(call(), StatusRequest.getDefaultInstance(),
                reply(Runnable::run, done, failed)), failed);
    }

    /// Lists the members of the cluster, according to the state of this member.
    public void members(Consumer<MemberListResponse> done, Consumer<KvException> failed) {
        start(() -> cluster.memberList(
                call(), MemberListRequest.getDefaultInstance(), reply(done, failed)), failed);
    }

    /// Lists the names of the users (`UserList`).
    public void users(Consumer<AuthUserListResponse> done, Consumer<KvException> failed) {
        start(() -> auth.userList(
                call(), AuthUserListRequest.getDefaultInstance(), reply(done, failed)), failed);
    }

    /// Adds a member to the cluster (`MemberAdd`).
    public void addMember(CallContext client, MemberAddRequest request,
            Consumer<MemberAddResponse> done, Consumer<KvException> failed) {
        start(() -> cluster.memberAdd(client, request, reply(done, failed)), failed);
    }

    /// Changes the peer URLs of a member (`MemberUpdate`).
    public void updateMember(CallContext client, MemberUpdateRequest request,
            Consumer<MemberUpdateResponse> done, Consumer<KvException> failed) {
        start(() -> cluster.memberUpdate(client, request, reply(done, failed)), failed);
    }

    /// Removes a member from the cluster (`MemberRemove`).
    public void removeMember(CallContext client, MemberRemoveRequest request,
            Consumer<MemberRemoveResponse> done, Consumer<KvException> failed) {
        start(() -> cluster.memberRemove(client, request, reply(done, failed)), failed);
    }

    /// Watches keys until the returned call is cancelled.
    ///
    /// @param failed called once if the watch ends for another reason
    public MemberCall watch(WatchCreateRequest request, Consumer<WatchResponse> next,
            Consumer<KvException> failed) {
        MemberCall call = call();
        start(() -> watch.watch(call, new Responses(call, next, failed)).next(
                WatchRequest.newBuilder().setCreateRequest(request).build()), failed);
        return call;
    }

    private MemberCall call() {
        return new MemberCall(executor, () -> false);
    }

    /// Starts a call. A service may throw an exception immediately, which is passed to `failed`.
    private void start(Runnable call, Consumer<KvException> failed) {
        try {
            call.run();
        } catch (KvException refusal) {
            executor.execute(() -> failed.accept(refusal));
        }
    }

    private <M extends MessageLite> Reply<M> reply(
            Consumer<M> done, Consumer<KvException> failed) {
        return reply(executor, done, failed);
    }

    private static <M extends MessageLite> Reply<M> reply(
            Executor executor, Consumer<M> done, Consumer<KvException> failed) {
        return new Reply<>() {
            @Override
            public void complete(M message) {
                executor.execute(() -> done.accept(message));
            }

            @Override
            public void fail(KvException refusal) {
                executor.execute(() -> failed.accept(refusal));
            }
        };
    }

    /// Receives the responses of a watch.
    private final class Responses implements ReplyStream<WatchResponse> {

        private final MemberCall call;
        private final Consumer<WatchResponse> next;
        private final Consumer<KvException> failed;

        Responses(MemberCall call, Consumer<WatchResponse> next, Consumer<KvException> failed) {
            this.call = call;
            this.next = next;
            this.failed = failed;
        }

        @Override
        public boolean ready() {
            return true;
        }

        @Override
        public void onReady(Runnable action) {
            // ignored: this stream is always ready
        }

        @Override
        public void next(WatchResponse message) {
            executor.execute(() -> {
                if (!call.cancelled()) {
                    next.accept(message);
                }
            });
        }

        @Override
        public void complete() {
            fail(new KvException(ErrorCode.STOPPED));
        }

        @Override
        public void fail(KvException refusal) {
            executor.execute(() -> {
                if (!call.cancelled()) {
                    call.cancel();
                    failed.accept(refusal);
                }
            });
        }
    }
}
