package kv.api.method;

import com.google.protobuf.MessageLite;
import kv.api.service.AdmittedStream;
import kv.api.service.CallContext;
import kv.api.service.CallGate;
import kv.api.service.ClientCall;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;

/// One method of the table, bound to the service that implements it. A call passes through the
/// [CallGate] first. Immutable.
///
/// Exceptions of the gate and the service are passed on to the protocol, which ends the call: a
/// [kv.api.KvException] is returned to the client, any other is an internal error.
///
/// @param <Q> the request message
/// @param <R> the response message
public sealed interface Route<Q extends MessageLite, R extends MessageLite> {

    /// The method's entry in the table.
    Method<?, Q, R> method();

    /// The route of a method with one request and one response.
    ///
    /// @param method the method's entry in the table
    /// @param service implements the method
    /// @param gate checks each call first
    /// @param <S> the service's interface
    /// @param <Q> the request message
    /// @param <R> the response message
    record OfUnary<S, Q extends MessageLite, R extends MessageLite>(
            Unary<S, Q, R> method, S service, CallGate gate) implements Route<Q, R> {

        /// Handles one call. The protocol calls this on the call's event loop.
        public void call(CallContext call, Q request, Reply<R> reply) {
            if (call instanceof ClientCall && gate instanceof EventLoopGate lender) {
                CallContext bound = lender.bindToLoop(call);
                Reply<R> tracked = lender.openCalls().track(bound, reply);
                lender.runOnLoop(() -> call(bound, request, tracked), tracked::fail);
                return;
            }
            Q clean = gate.clean(request);
            gate.serve(call, method.fullName(), clean, reply, (admitted, receiver) ->
                    method.target().serve(service, admitted, clean, receiver));
        }
    }

    /// The route of a method with one request and a stream of responses.
    ///
    /// @param method the method's entry in the table
    /// @param service implements the method
    /// @param gate checks each call first
    /// @param <S> the service's interface
    /// @param <Q> the request message
    /// @param <R> the response message
    record OfServerStreaming<S, Q extends MessageLite, R extends MessageLite>(
            ServerStreaming<S, Q, R> method, S service, CallGate gate) implements Route<Q, R> {

        /// Handles one call. The protocol calls this on the call's event loop.
        public void call(StreamCall call, Q request, ReplyStream<R> reply) {
            Q clean = gate.clean(request);
            gate.begin(call, clean, () -> {
                AdmittedStream<R> stream = gate.open(call, method.fullName(), reply, call::revoke);
                call.onEnd(stream.ended());
                stream.received().accept(clean);
                method.target().serve(service, stream.call(), clean, stream.reply());
            }, reply::fail);
        }
    }

    /// The route of a method with a stream of requests and a stream of responses.
    ///
    /// @param method the method's entry in the table
    /// @param service implements the method
    /// @param gate checks each call first
    /// @param <S> the service's interface
    /// @param <Q> the request message
    /// @param <R> the response message
    record OfBidirectional<S, Q extends MessageLite, R extends MessageLite>(
            Bidirectional<S, Q, R> method, S service, CallGate gate) implements Route<Q, R> {

        /// Starts one call. The protocol calls this on the call's event loop.
        ///
        /// @return the receiver of the call's requests
        public RequestSink<Q> open(StreamCall call, ReplyStream<R> reply) {
            EarlyRequests<Q> early = new EarlyRequests<>();
            gate.begin(call, () -> {
                AdmittedStream<R> stream = gate.open(call, method.fullName(), reply, call::revoke);
                call.onEnd(stream.ended());
                early.passTo(new GatedRequestSink<>(request -> {
                    stream.received().accept(request);
                    return request;
                }, method.target().open(service, stream.call(), stream.reply())));
                call.onAdmitted();
            }, reply::fail);
            return new GatedRequestSink<>(gate::clean, early.sink());
        }
    }
}
