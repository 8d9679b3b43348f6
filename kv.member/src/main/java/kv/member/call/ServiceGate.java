package kv.member.call;

import com.google.protobuf.MessageLite;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.api.method.Dispatcher;
import kv.api.service.CallGate;
import kv.api.service.Services;
import kv.member.call.audit.AuditRecorder;
import kv.member.call.limit.ClientLimits;
import kv.member.call.traffic.TrafficMeter;
import kv.member.loop.Clock;

/// The checkpoint that every call passes before it reaches a service of the member. [#admit] runs
/// the checks of a call, and [#onCallEnd] notifies its observers. Any thread.
public record ServiceGate(Clock clock, CallAuthorizer authorizer, ClientVersionCounter versions,
        AvailabilityCheck availability, ClientLimits limits, AuditRecorder audit,
        RequestDurationMetrics requestDurations, FailedCallCounter failures, SlowCallLog slowLog,
        WatchSendMetrics watchSends, TrafficMeter traffic, CallTrace.Starter traces) {

    /// Puts services behind this gate, for the calls of one origin.
    public Services guard(Services services, CallOrigin origin) {
        return Dispatcher.behindGate(services.with(CallGate.class, new GateAdapter(this, origin)));
    }

    /// Runs the checks of a call, after its [wait for the login][CallAuthorizer#awaitLogin] and
    /// before its service. Their order decides which refusal a client gets, and is etcd's.
    ///
    /// @param served false if a plugin only asks whether the call is allowed: no limit or observer
    ///     then needs its caller
    /// @throws KvException if the call is refused
    void admit(TrackedCall call, boolean served) {
        if (served) {
            authorizer.identify(call);
        }
        if (call.origin() == CallOrigin.CLIENT) {
            versions.count(call);
        }
        if (call.isExternal()) {
            availability.check(call);
        }
        if (availability.withholds(call)
                && !(DataWithholding.isComparison(call) && authorizer.isLoggedInAsRoot(call))) {
            throw DataWithholding.refusal();
        }
        authorizer.check(call);
        if (served && call.isExternal()) {
            limits.admit(call);
        }
    }

    /// Reports a finished call to the audit, the metrics, the slow log and the trace. A response in
    /// parts finishes with its last part.
    ///
    /// @param refusal null if the call has succeeded; then the audit already has its record
    void onCallEnd(TrackedCall call, KvException refusal) {
        if (refusal != null) {
            recordInAudit(call, null, refusal);
            failures.overload().onRefusal(call, refusal);
        }
        if (refusal != null && call instanceof TrackedUnary<?> unary) {
            failures.onRefusal(unary, refusal);
        }
        if (call instanceof TrackedUnary<?> unary && requestDurations.covers(unary)) {
            requestDurations.observe(unary);
            slowLog.observe(unary);
        }
        if (call.isExternal()) {
            call.countTraffic(refusal != null);
        }
        call.trace().end(refusal);
    }

    /// Passes a call to the audit, at most once.
    ///
    /// @param response null if the call was refused, or is a stream
    /// @param refusal null if the call has succeeded
    void recordInAudit(TrackedCall call, MessageLite response, KvException refusal) {
        MessageLite request = call.takeRequestForAudit();
        if (request == null || !audit.covers(request)) {
            return;
        }
        AuditRecorder.Caller caller = AuditRecorder.Caller.of(call, call.user());
        String name = call.origin().shortName(call.method());
        if (refusal == null) {
            audit.recordSuccess(caller, name, request, response, call.leaseKeys());
        } else {
            audit.recordRefusal(caller, name, request, refusal);
        }
    }

    /// Registers a stream, to end it when this member can no longer serve it, or when its token
    /// becomes invalid.
    ///
    /// @param revoked ends the stream, on its event loop
    /// @return the action that unregisters the stream; must be run when the stream has ended
    Runnable superviseStream(TrackedCall call, Consumer<KvException> revoked) {
        return authorizer.endOnInvalidToken(
                call, revoked, availability.endWhenUnavailable(call, revoked));
    }
}
