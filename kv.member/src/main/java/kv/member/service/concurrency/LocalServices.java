package kv.member.service.concurrency;

import com.google.protobuf.MessageLite;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.CallContext;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.api.service.Services;
import kv.api.service.WatchService;
import kv.member.call.DataWithholding;
import kv.member.call.KeptLogin;
import kv.store.watch.ReadRights;

/// Calls this member's KV, lease and watch services on behalf of a client's call. Confined to the
/// call's event loop: each response is delivered there as a new task. All errors go to one
/// callback, with code `UNKNOWN` if etcd has them too.
final class LocalServices {

    private static final long SESSION_SECONDS = 60;

    private final Backend backend;
    private final CallContext call;
    private final KeptLogin login;
    private final Consumer<KvException> refused;

    /// The services that locks and elections use.
    ///
    /// @param kv stores the keys of the queue
    /// @param lease deletes a client's key when the client stops renewing its lease
    /// @param watch reports deleted keys
    /// @param allClaim returns whether all members claim a key before they grant it
    record Backend(KvService kv, LeaseService lease, WatchService watch,
            PermissionCheck permissions, BooleanSupplier allClaim) {

        static Backend of(
                Services services, PermissionCheck permissions, BooleanSupplier allClaim) {
            return new Backend(services.find(KvService.class).orElseThrow(),
                    services.find(LeaseService.class).orElseThrow(),
                    services.find(WatchService.class).orElseThrow(), permissions, allClaim);
        }
    }

    /// Pauses and resumes a watch, depending on whether the client's stream can accept more
    /// responses. Confined to the call's event loop.
    static final class Flow {

        private final BooleanSupplier ready;
        private Runnable onReady = () -> { };

        /// @param ready returns whether the client's stream can accept more responses
        Flow(BooleanSupplier ready) {
            this.ready = ready;
        }

        /// Creates the flow of a watch whose events are not sent to a client, so that it never
        /// pauses.
        static Flow unlimited() {
            return new Flow(() -> true);
        }

        /// Called when the client's stream can accept more responses again.
        void resume() {
            onReady.run();
        }
    }

    /// @param refused called when a service rejects a request or ends a watch
    LocalServices(Backend backend, CallContext call, Consumer<KvException> refused) {
        this(backend, call, new KeptLogin(), refused);
    }

    private LocalServices(
            Backend backend, CallContext call, KeptLogin login, Consumer<KvException> refused) {
        this.backend = backend;
        this.call = call;
        this.login = login;
        this.refused = refused;
    }

    /// The same services with another callback for errors.
    LocalServices onError(Consumer<KvException> other) {
        return new LocalServices(backend, call, login, other);
    }

    /// Why the client may not make a request now; empty if it may.
    Optional<KvException> denial(TxnRequest request) {
        try {
            backend.permissions().check(step(), request);
            return Optional.empty();
        } catch (KvException denied) {
            return Optional.of(forClient(denied));
        }
    }

    /// Whether no member grants a key that another call has written last, as etcd does.
    boolean allMembersClaim() {
        return backend.allClaim().getAsBoolean();
    }

    /// Cleans up after a call that has ended, without its deadline. The client may have lost its
    /// rights, so they are not checked. If [#allMembersClaim()], a clean-up that times out is
    /// repeated. Otherwise a late one could take the key of a retry.
    ///
    /// @param request must change only what the call itself has written or found
    void cleanUp(TxnRequest request) {
        LocalServices attempt = onError(refusal -> {
            if (isTimeout(refusal) && allMembersClaim()) {
                cleanUp(request);
            }
        });
        attempt.start(() -> backend.kv().txn(NestedCall.cleanUp(call, allMembersClaim()), request,
                attempt.reply(response -> { })));
    }

    /// A timeout has taken its time, so a repetition needs no pause.
    private static boolean isTimeout(KvException refusal) {
        return refusal.getMessage().startsWith(ErrorCode.TIMEOUT.text())
                || refusal.getMessage().equals("context deadline exceeded");
    }

    void range(RangeRequest request, Consumer<RangeResponse> answered) {
        start(() -> backend.kv().range(step(), request, reply(answered)));
    }

    void txn(TxnRequest request, Consumer<TxnResponse> answered) {
        start(() -> backend.kv().txn(step(), request, reply(answered)));
    }

    /// Like [#txn], but also responds if the write takes effect long after the client has left.
    void undoableTxn(TxnRequest request, Consumer<TxnResponse> answered) {
        start(() -> backend.kv().txn(NestedCall.undoable(call, login), request, reply(answered)));
    }

    void delete(DeleteRangeRequest request, Consumer<DeleteRangeResponse> answered) {
        start(() -> backend.kv().deleteRange(step(), request, reply(answered)));
    }

    /// Passes the lease that the client's request names to `opened`. If it names none, grants a
    /// lease of 60 seconds, which is never renewed.
    void session(long leaseId, Consumer<Long> opened) {
        if (leaseId != 0) {
            opened.accept(leaseId);
            return;
        }
        LeaseGrantRequest request =
                LeaseGrantRequest.newBuilder().setTTL(SESSION_SECONDS).build();
        start(() -> backend.lease().leaseGrant(step(), request,
                reply(granted -> opened.accept(granted.getID()))));
    }

    /// Watches keys until [NestedCall#end] is called on the returned call, also after an error.
    ///
    /// @param events receives each response that contains events
    /// @param flow pauses the watch while the client cannot accept more
    NestedCall watch(
            WatchCreateRequest request, Consumer<WatchResponse> events, Flow flow) {
        NestedCall part = NestedCall.detached(call, login);
        new Events(part, request, events, flow).open();
        return part;
    }

    private NestedCall step() {
        return NestedCall.within(call, login);
    }

    private void start(Runnable request) {
        try {
            request.run();
        } catch (KvException refusal) {
            refuse(refusal);
        }
    }

    private void refuse(KvException refusal) {
        refused.accept(forClient(refusal));
    }

    private static KvException forClient(KvException refusal) {
        return DataWithholding.isRefusal(refusal)
                ? refusal : new KvException(StatusCode.UNKNOWN, refusal.getMessage());
    }

    private <M extends MessageLite> Reply<M> reply(Consumer<M> answered) {
        return new Reply<>() {
            @Override
            public void complete(M message) {
                call.loop().execute(() -> answered.accept(message));
            }

            @Override
            public void fail(KvException refusal) {
                call.loop().execute(() -> refuse(refusal));
            }
        };
    }

    /// Receives the responses of one watcher.
    private final class Events implements ReplyStream<WatchResponse> {

        private final NestedCall part;
        private final Consumer<WatchResponse> events;
        private final Flow flow;
        /// Asks for the events that have not arrived yet.
        private final WatchCreateRequest.Builder request;
        /// The call of the present watch stream.
        private NestedCall stream;

        Events(NestedCall part, WatchCreateRequest request, Consumer<WatchResponse> events,
                Flow flow) {
            this.part = part;
            this.request = request.toBuilder();
            this.events = events;
            this.flow = flow;
        }

        void open() {
            stream = NestedCall.detached(call, login);
            part.onCancel(stream::end);
            start(() -> backend.watch().watch(stream, this)
                    .next(WatchRequest.newBuilder().setCreateRequest(request).build()));
        }

        /// Why the client may not read the watched keys now; empty if it may.
        private Optional<KvException> readDenial() {
            return denial(TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder()
                    .setRequestRange(RangeRequest.newBuilder().setKey(request.getKey())
                            .setRangeEnd(request.getRangeEnd()))).build());
        }

        @Override
        public boolean ready() {
            return flow.ready.getAsBoolean();
        }

        @Override
        public void onReady(Runnable action) {
            flow.onReady = action;
        }

        @Override
        public void next(WatchResponse response) {
            call.loop().execute(() -> {
                if (part.cancelled()) {
                    return;
                }
                if (response.getCanceled()) {
                    refuse(readDenial().orElseGet(() -> reason(response)));
                } else if (response.getEventsCount() > 0) {
                    request.setStartRevision(
                            response.getEventsList().getLast().getKv().getModRevision() + 1);
                    events.accept(response);
                }
            });
        }

        @Override
        public void complete() {
            fail(new KvException(StatusCode.UNKNOWN, "lost watcher waiting for delete"));
        }

        @Override
        public void fail(KvException refusal) {
            call.loop().execute(() -> {
                if (part.cancelled()) {
                    return;
                }
                if (ReadRights.isLoginEnded(refusal)) {
                    stream.end();
                    open(); // a caller with a certificate may still have the right
                } else {
                    refuse(refusal);
                }
            });
        }
    }

    private static KvException reason(WatchResponse response) {
        return response.getCompactRevision() > 0
                ? new KvException(ErrorCode.COMPACTED)
                : new KvException(StatusCode.UNKNOWN, response.getCancelReason());
    }
}
