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
import kv.member.call.traffic.Source;
import kv.member.call.traffic.StageTimes;
import kv.member.log.FaultText;
import kv.member.loop.Clock;
import kv.store.auth.AuthState;

/// One call from its arrival to its end: who makes it, and where its time goes. The [Gate] creates
/// it, and the service gets it as its context. One thread at a time takes notes on it.
public class TrackedCall implements CallContext, ClientLimits.Use {

    private final CallContext context;
    private final CallOrigin origin;
    private final String method;
    private final MessageLite request;
    private final StageTimes stages;
    private final Trace trace;
    private Identity caller = Identity.NONE;
    /// The users among whom [#caller] is valid; null if it must be identified for each check.
    private AuthState users;
    private boolean anonymous;
    private String address;
    private LeaseKeys leaseKeys = LeaseKeys.NONE;
    private boolean recorded;

    TrackedCall(CallContext context, CallOrigin origin, String method, MessageLite request,
            Clock clock, Trace trace) {
        this.context = context;
        this.origin = origin;
        this.method = method;
        this.request = request;
        this.trace = trace;
        stages = new StageTimes(clock);
    }

    /// A call that has passed no gate, so that nobody reads its notes.
    protected TrackedCall(CallContext context) {
        this(context, CallOrigin.PROCESS, "", null, Clock.SYSTEM, Trace.NONE);
    }

    /// The call that a service has as its context. A context that has passed no gate gets a new
    /// call each time, so notes on that one are lost.
    public static TrackedCall of(CallContext context) {
        return context instanceof TrackedCall call ? call : new TrackedCall(context);
    }

    /// What a client gets for an exception: a refusal as it is, any other as an internal error.
    public static KvException refusal(RuntimeException thrown) {
        return thrown instanceof KvException refusal ? refusal
                : FaultText.refusal(StatusCode.UNKNOWN, thrown);
    }

    /// The one clock of the call: when it has arrived, and where its time has gone.
    public final StageTimes stages() {
        return stages;
    }

    /// The caller, if the gate has identified it among these very users; otherwise null.
    public final Identity callerAmong(AuthState now) {
        return anonymous ? Identity.NONE : now == users ? caller : null;
    }

    /// Whether the member makes the call for a client that no longer waits.
    public final boolean cleansUp() {
        return context instanceof CleanUpCall;
    }

    /// Makes further checks ignore the call's token and certificate.
    public final TrackedCall anonymize() {
        anonymous = true;
        return this;
    }

    /// Notes the keys that the call is about to delete with their lease. Called on kvd-apply.
    public final void revoking(LeaseKeys keys) {
        leaseKeys = keys;
    }

    /// Tells the audit of a change whose response comes later, is encoded, or is sent in parts. All
    /// of these may fail.
    ///
    /// @param response the response without its rows
    public void done(MessageLite response) {
        // only unary calls change something
    }

    /// Checks the request of a stream that the service is handling.
    ///
    /// @throws KvException if it is above a limit; the stream goes on
    public void checkLimits() {
        // a unary call is refused before its service
    }

    /// Whether the caller's limits let events be sent now. If not, the stream becomes ready again
    /// when they may.
    public boolean takesEvents() {
        return true;
    }

    /// Adds what the call has not counted yet to the traffic of its client.
    void countTraffic(boolean failed) {
        // only calls that are served have traffic
    }

    /// A stream may outlive its token, so each of its checks identifies the caller again.
    final void identified(Identity found, AuthState among) {
        caller = found;
        users = request == null ? null : among;
    }

    /// Whether the member's state, limits and counts apply. They do not to the member's own calls,
    /// nor a second time to those that a lock or an election makes for a client.
    final boolean external() {
        return (origin == CallOrigin.CLIENT || origin == CallOrigin.PROCESS) && !context.internal();
    }

    /// The request for the audit; null from the second time on, and for all streams but snapshots.
    final MessageLite takeUnrecorded() {
        if (recorded) {
            return null;
        }
        recorded = true;
        return request == null && method.equals(MaintenanceMethods.SNAPSHOT.fullName())
                ? SnapshotRequest.getDefaultInstance() : request;
    }

    final CallOrigin origin() {
        return origin;
    }

    final Trace trace() {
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
            address = Source.host(context.peer());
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
