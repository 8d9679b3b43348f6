package kv.member.call;

import com.google.protobuf.MessageLite;
import java.util.Optional;
import java.util.concurrent.Executor;
import kv.api.KvException;
import kv.api.service.CallContext;
import kv.api.spi.authentication.Identity;
import kv.member.audit.Audit;
import kv.member.command.FollowedCall;
import kv.member.command.LeaseKeys;
import kv.member.command.StageTimes;
import kv.member.log.RequestText;
import kv.member.traffic.Source;
import kv.member.traffic.Traffic;
import kv.store.auth.AuthState;

/// One call with its caller, from its arrival to its end. Services get it as their context.
public abstract sealed class TrackedCall implements FollowedCall
        permits TrackedUnary, TrackedStream {

    private final TrackingGate gate;
    private final CallContext call;
    private final String method;
    private final StageTimes stages;
    /// Null for a call that is not counted.
    private final Traffic.Shard shard;
    private Identity caller = Identity.NONE;
    /// The users among whom [#caller] is valid; null if the caller is unknown.
    private AuthState users;
    private Admission admission = Admission.OPEN;
    private String address;

    TrackedCall(TrackingGate gate, CallContext call, String method) {
        this.gate = gate;
        this.call = call;
        this.method = method;
        stages = new StageTimes(gate.parts().clock());
        shard = call.internal() || !gate.within().isEmpty() ? null : gate.parts().traffic().shard();
    }

    /// Identifies the caller, once its login is known. An invalid token is left to the checks,
    /// because some calls succeed with one.
    final void identify() {
        AuthState now = gate.parts().users().get();
        if (now.enabled()) {
            try {
                caller = gate.parts().callers().of(call);
                users = now;
            } catch (KvException invalid) {
                caller = Identity.NONE;
            }
        }
    }

    /// Passes a call of a client to the admission, which then hears of its messages.
    final void askAdmission() {
        if (shard != null) {
            gate.parts().admission().admit(this);
            admission = gate.parts().admission();
        }
    }

    /// Records a call that has succeeded, if the audit covers it.
    final void audit(MessageLite request, MessageLite response, LeaseKeys leaseKeys) {
        if (audited(request)) {
            gate.parts().audit().served(
                    Audit.Caller.of(call, user()), shortName(), request, response, leaseKeys);
        }
    }

    /// Records a call that has failed, if the audit covers it.
    final void audit(MessageLite request, KvException refusal) {
        if (audited(request)) {
            gate.parts().audit().refused(
                    Audit.Caller.of(call, user()), shortName(), request, refusal);
        }
    }

    private boolean audited(MessageLite request) {
        return gate.parts().audit().covers(request);
    }

    private String shortName() {
        return gate.within().isEmpty() ? RequestText.method(method)
                : gate.within() + method.substring(method.indexOf('/'));
    }

    final TrackingGate gate() {
        return gate;
    }

    final Admission admission() {
        return admission;
    }

    final Traffic.Shard shard() {
        return shard;
    }

    /// The caller's name; empty without a valid login, and while authentication is off.
    public final String user() {
        return caller.user();
    }

    /// The caller's host: [#peer()] without the port.
    public final String address() {
        if (address == null) {
            address = Source.host(call.peer());
        }
        return address;
    }

    /// The full name of the method, such as `etcdserverpb.KV/Put`.
    public final String method() {
        return method;
    }

    /// The request of a unary call; null for a stream.
    public abstract MessageLite request();

    @Override
    public final StageTimes stages() {
        return stages;
    }

    @Override
    public Identity callerAmong(AuthState now) {
        return now == users ? caller : null;
    }

    @Override
    public final Executor loop() {
        return call.loop();
    }

    @Override
    public final long deadlineNs() {
        return call.deadlineNs();
    }

    @Override
    public final Optional<String> metadata(String key) {
        return call.metadata(key);
    }

    @Override
    public final String peer() {
        return call.peer();
    }

    @Override
    public final Optional<String> commonName() {
        return call.commonName();
    }

    @Override
    public final boolean internal() {
        return call.internal();
    }

    @Override
    public final int responseCost() {
        return call.responseCost();
    }

    @Override
    public final boolean cancelled() {
        return call.cancelled();
    }

    @Override
    public final void onCancel(Runnable action) {
        call.onCancel(action);
    }
}
