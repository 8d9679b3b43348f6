package kv.member.call;

import com.google.protobuf.MessageLite;
import java.util.Optional;
import java.util.concurrent.Executor;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.method.MaintenanceMethods;
import kv.api.pb.etcdserverpb.SnapshotRequest;
import kv.api.service.CallContext;
import kv.api.spi.authentication.Identity;
import kv.member.call.audit.LeaseKeys;
import kv.member.call.limit.ClientLimits;
import kv.member.call.traffic.StageTimes;
import kv.member.call.traffic.TrafficSource;
import kv.member.log.InternalErrorText;
import kv.member.loop.Clock;
import kv.store.auth.AuthState;

/// The state of one call from its arrival to its end: who makes it, and where its time goes. The
/// [ServiceGate] creates it, and the service gets it as its context. One thread at a time may
/// update it.
public class TrackedCall implements CallContext, ClientLimits.LimitedCall {

    private final CallContext context;
    private final CallOrigin origin;
    private final String method;
    private final MessageLite request;
    private final StageTimes stages;
    private final CallTrace trace;
    private Identity caller = Identity.NONE;
    /// The authentication state in which [#caller] was identified; null if the caller must be
    /// identified again for each check.
    private AuthState users;
    private boolean anonymous;
    private String address;
    private LeaseKeys leaseKeys = LeaseKeys.NONE;
    private boolean audited;

    TrackedCall(CallContext context, CallOrigin origin, String method, MessageLite request,
            Clock clock, CallTrace trace) {
        this.context = context;
        this.origin = origin;
        this.method = method;
        this.request = request;
        this.trace = trace;
        stages = new StageTimes(clock);
    }

    /// Wraps a context that has passed no gate, so that nobody reads what is recorded in this call.
    protected TrackedCall(CallContext context) {
        this(context, CallOrigin.PROCESS, "", null, Clock.SYSTEM, CallTrace.NONE);
    }

    /// Returns the tracked call behind a service's context. A context that has passed no gate gets
    /// a new call each time, so whatever is recorded in that call is lost.
    public static TrackedCall of(CallContext context) {
        return context instanceof TrackedCall call ? call : new TrackedCall(context);
    }

    /// Converts an exception for the client: a refusal stays as it is, and any other becomes an
    /// internal error.
    public static KvException toRefusal(RuntimeException thrown) {
        return thrown instanceof KvException refusal ? refusal
                : InternalErrorText.refusal(StatusCode.UNKNOWN, thrown);
    }

    /// The call's timing: when it has arrived, and how long it has spent in each stage.
    public final StageTimes stages() {
        return stages;
    }

    /// The caller, if the gate has identified it in this same authentication state; otherwise null.
    public final Identity cachedCaller(AuthState now) {
        return anonymous ? Identity.NONE : now == users ? caller : null;
    }

    /// Whether the member makes the call for a client that no longer waits.
    public final boolean isCleanUp() {
        return context instanceof CleanUpCall;
    }

    /// Whether this is a clean-up that must not [arrive late][CleanUpCall#mayArriveLate()].
    public final boolean isPromptCleanUp() {
        return context instanceof CleanUpCall cleanUp && !cleanUp.mayArriveLate();
    }

    /// Whether the client has left, and the member waits for the result in order to undo it.
    public final boolean awaitsUndo() {
        return context instanceof UndoableCall && cancelled();
    }

    /// Makes further checks ignore the call's token and certificate.
    public final TrackedCall anonymize() {
        anonymous = true;
        return this;
    }

    /// Records for the audit the keys that the call is about to delete with their lease. Called on
    /// kvd-apply.
    public final void onLeaseRevoke(LeaseKeys keys) {
        leaseKeys = keys;
    }

    /// Records a successful change in the audit before its response is sent. Needed if the response
    /// is delayed, encoded or sent in parts, because each of these may still fail.
    ///
    /// @param response the response without its rows
    public void auditSuccess(MessageLite response) {
        // only unary calls change something
    }

    /// Checks the stream request that the service is handling against the caller's limits.
    ///
    /// @throws KvException if the request exceeds a limit; the stream stays open
    public void checkLimits() {
        // a unary call is refused before its service
    }

    /// Whether the caller's limits allow sending events now. If not, the stream signals readiness
    /// when they do.
    public boolean maySendEvents() {
        return true;
    }

    /// Adds the call's requests and bytes that are not yet counted to its client's traffic.
    void countTraffic(boolean failed) {
        // only calls that are served have traffic
    }

    /// Stores the identified caller. Only a unary call reuses it: a stream may outlive its token,
    /// so each of its checks identifies the caller again.
    final void setCaller(Identity found, AuthState among) {
        caller = found;
        users = request == null ? null : among;
    }

    /// Whether the availability check, the limits and the traffic counts apply to this call. They
    /// do not apply to the member's internal calls, nor a second time to those that a lock or an
    /// election makes for a client.
    final boolean isExternal() {
        return (origin == CallOrigin.CLIENT || origin == CallOrigin.PROCESS) && !context.internal();
    }

    /// Returns the request for the audit once; null on later calls, and for all streams but
    /// snapshots.
    final MessageLite takeRequestForAudit() {
        if (audited) {
            return null;
        }
        audited = true;
        return request == null && method.equals(MaintenanceMethods.SNAPSHOT.fullName())
                ? SnapshotRequest.getDefaultInstance() : request;
    }

    final CallOrigin origin() {
        return origin;
    }

    final CallTrace trace() {
        return trace;
    }

    final LeaseKeys leaseKeys() {
        return leaseKeys;
    }

    @Override
    public final String user() {
        return caller.user();
    }

    @Override
    public final String address() {
        if (address == null) {
            address = TrafficSource.host(context.peer());
        }
        return address;
    }

    @Override
    public final String method() {
        return method;
    }

    @Override
    public final MessageLite request() {
        return request;
    }

    @Override
    public final Executor loop() {
        return context.loop();
    }

    @Override
    public final long deadlineNs() {
        return context.deadlineNs();
    }

    @Override
    public final Optional<String> metadata(String key) {
        return context.metadata(key);
    }

    @Override
    public final String peer() {
        return context.peer();
    }

    @Override
    public final Optional<String> commonName() {
        return context.commonName();
    }

    @Override
    public final boolean internal() {
        return context.internal();
    }

    @Override
    public final <T> Optional<T> attachment(Class<T> type) {
        return context.attachment(type);
    }

    @Override
    public final int responseCost() {
        return context.responseCost();
    }

    @Override
    public final boolean cancelled() {
        return context.cancelled();
    }

    @Override
    public final void onCancel(Runnable action) {
        context.onCancel(action);
    }
}
