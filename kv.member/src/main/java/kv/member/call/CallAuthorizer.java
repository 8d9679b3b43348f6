package kv.member.call;

import com.google.protobuf.MessageLite;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kv.api.KvException;
import kv.api.method.MaintenanceMethods;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmRequest.AlarmAction;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.DefragmentRequest;
import kv.api.pb.etcdserverpb.DowngradeRequest;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.HashRequest;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseLeasesRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberPromoteRequest;
import kv.api.pb.etcdserverpb.MemberRemoveRequest;
import kv.api.pb.etcdserverpb.MoveLeaderRequest;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.service.CallContext;
import kv.member.log.InternalErrorText;
import kv.member.log.Log;
import kv.store.auth.AccessCheck;
import kv.store.auth.Account;
import kv.store.auth.AuthState;
import kv.store.mvcc.ReadView;

/// Identifies the caller of a call, and refuses the call if the caller is missing the required user
/// or role. Any thread.
///
/// @param view returns the latest published state
/// @param reads lets a call wait for this member to catch up
public record CallAuthorizer(CallerIdentifier callers, Supplier<ReadView> view, Linearizer reads) {

    private static final Log LOG = Log.of(CallAuthorizer.class);

    /// Waits until this member has applied all that was acknowledged before.
    @FunctionalInterface
    public interface Linearizer {

        /// Runs `read` when this member has caught up, or `refuse` on failure, on the call's event
        /// loop.
        void linearizable(CallContext call, Runnable read, Consumer<KvException> refuse);
    }

    /// Runs `serve` as soon as this member can validate the call's token, which is usually at once.
    ///
    /// A client may log in at one member and send its next call to another that has not applied the
    /// login yet. Such a call waits like a linearizable read. After that, the member either has the
    /// token or the token is invalid. A call also waits while a plugin checks its token.
    ///
    /// @param request the call's request; null if none has arrived yet
    /// @param serve serves the call. If it runs at once, its exceptions go to the caller, otherwise
    ///     to `refuse`
    public void awaitLogin(
            CallContext call, MessageLite request, Runnable serve, Consumer<KvException> refuse) {
        if (callers.knowsLogin(call)) {
            serve.run();
            return;
        }
        Runnable late = () -> serveAfterWait(call, serve, refuse);
        callers.askPlugin(call, request == null ? 0 : request.getSerializedSize()).ifPresentOrElse(
                check -> check.whenCompleteAsync((result, failure) -> {
                    if (failure instanceof KvException refusal) {
                        refuse.accept(refusal);
                    } else {
                        late.run();
                    }
                }, call.loop()),
                () -> reads.linearizable(call, late, refuse));
    }

    private static void serveAfterWait(
            CallContext call, Runnable serve, Consumer<KvException> refuse) {
        if (call.cancelled()) {
            return;
        }
        try {
            serve.run();
        } catch (KvException refusal) {
            refuse.accept(refusal);
        } catch (RuntimeException fault) {
            LOG.failure("a call has failed", fault);
            refuse.accept(TrackedCall.toRefusal(fault));
        }
    }

    void identify(TrackedCall call) {
        AuthState users = view.get().users();
        if (users.enabled()) {
            try {
                call.setCaller(callers.identify(call), users);
            } catch (KvException invalid) {
                // Later checks refuse the call if needed: some calls succeed with an invalid token.
            }
        }
    }

    /// @throws KvException if the caller lacks the user or role that the call requires
    void check(TrackedCall call) {
        ReadView now = view.get();
        if (now.users().enabled()) {
            require(call, () -> now.access(callers.identify(call)));
        }
    }

    /// Whether authentication is on, and the [identified][#identify] caller has the role `root`.
    boolean isLoggedInAsRoot(TrackedCall call) {
        return view.get().users().account(call.user()).filter(Account::root).isPresent();
    }

    /// Returns whether the caller would still pass [#check], with the login that it has now.
    ///
    /// @throws KvException if its credentials are invalid
    BooleanSupplier checkLasting(TrackedCall call) {
        AuthState users = view.get().users();
        var login = new StreamLogin(view);
        login.begin(callers.identify(call), users);
        return () -> {
            ReadView now = view.get();
            try {
                require(call, () -> now.access(login.identify(now.users())));
                return true;
            } catch (KvException withdrawn) {
                return false;
            }
        };
    }

    /// Checks the rights for calls that require a user or the role `root` regardless of the keys
    /// they touch. Other calls pass even with an invalid token.
    ///
    /// Adding and updating members is not listed: etcd validates their URLs before it checks the
    /// caller, so the cluster service does both. The lease service checks the keys of leases on a
    /// read thread, because a million keys would hold up the event loop.
    private static void require(TrackedCall call, Supplier<AccessCheck> access) {
        switch (call.request()) {
            case CompactionRequest request -> access.get().root();
            case DefragmentRequest request -> access.get().root();
            case HashRequest request -> access.get().root();
            case HashKVRequest request -> access.get().root();
            case MoveLeaderRequest request -> access.get().root();
            case DowngradeRequest request -> access.get().root();
            case MemberRemoveRequest request -> access.get().root();
            case MemberPromoteRequest request -> access.get().root();
            case AlarmRequest alarm when alarm.getAction() != AlarmAction.GET ->
                    access.get().root();
            case AlarmRequest request -> access.get().identified();
            case StatusRequest request -> access.get().identified();
            case MemberListRequest request -> access.get().identified();
            case LeaseGrantRequest request -> access.get().identified();
            case LeaseRevokeRequest request -> access.get().identified();
            case LeaseTimeToLiveRequest request -> access.get().identified();
            case LeaseLeasesRequest request -> access.get().identified();
            case null -> {
                if (call.method().equals(MaintenanceMethods.SNAPSHOT.fullName())) {
                    access.get().root();
                }
            }
            default -> { }
        }
    }

    /// Returns the refusal for the client, with the text of an internal error hidden unless the
    /// caller has the role `root`.
    KvException redactForCaller(TrackedCall call, KvException refusal) {
        KvException forUsers = InternalErrorText.forNonRootUsers(refusal);
        try {
            if (forUsers != refusal) {
                view.get().access(callers.identify(call)).root();
            }
            return refusal;
        } catch (KvException notRoot) {
            return forUsers;
        }
    }

    /// See [CallerIdentifier#endOnInvalidToken].
    Runnable endOnInvalidToken(TrackedCall call, Consumer<KvException> revoked, Runnable ended) {
        return callers.endOnInvalidToken(call, revoked, ended);
    }
}
