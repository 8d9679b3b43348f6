package kv.plugin.api.v2.http;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnsafeByteOperations;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.service.CallContext;
import kv.api.service.CallGate;
import kv.api.service.Reply;
import kv.api.spi.http.HttpExchange;

/// A client of the v2 API, whose requests pass the member's gate.
///
/// @param call identifies the client to the member
/// @param allowed returns whether the client may use the API now
record GatedClient(CallGate gate, CallContext call, BooleanSupplier allowed) {

    /// Takes a request through the member's gate. The transaction that stores its change is the
    /// member's own and serves several clients, so only here can the request be counted, limited
    /// and audited for its sender.
    ///
    /// @param like the v3 request that is closest to the v2 request
    /// @param serve serves the request. It must complete or fail its argument, which only informs
    ///     the gate
    /// @param refuse runs instead if the gate refuses
    void serveThroughGate(HttpExchange exchange, MessageLite like,
            Consumer<Reply<BytesValue>> serve, Consumer<KvException> refuse) {
        var outcome = new GateRefusalReply(refuse);
        try {
            gate.serve(call, callName(exchange), like, outcome, (_, reply) -> {
                outcome.admitted = true;
                serve.accept(reply);
            });
        } catch (KvException refusal) {
            refuse.accept(refusal);
        }
    }

    /// The name of a request's call at the gate.
    static String callName(HttpExchange exchange) {
        return "v2/" + exchange.method();
    }

    /// Wraps a response body as a message for the gate, which needs only its size.
    static BytesValue responseMessage(byte[] response) {
        return BytesValue.of(UnsafeByteOperations.unsafeWrap(response));
    }

    /// The v3 request that is closest to a v2 request for keys.
    ///
    /// @param key the path of the key
    /// @param subtree whether a deletion includes everything below the key
    static MessageLite equivalentV3Request(HttpExchange exchange, String key, boolean subtree) {
        ByteString path = ByteString.copyFromUtf8(key.isEmpty() ? "/" : key);
        return switch (exchange.method()) {
            case "PUT", "POST" -> PutRequest.newBuilder().setKey(path)
                    .setValue(UnsafeByteOperations.unsafeWrap(exchange.body())).build();
            case "DELETE" -> subtree
                    ? DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key + "/"))
                            .setRangeEnd(ByteString.copyFromUtf8(key + "0")).build()
                    : DeleteRangeRequest.newBuilder().setKey(path).build();
            default -> RangeRequest.newBuilder().setKey(path).setSerializable(true).build();
        };
    }

    /// The handler responds by itself, so only a refusal of the gate is passed on.
    private static final class GateRefusalReply implements Reply<BytesValue> {
        private final Consumer<KvException> refuse;
        private volatile boolean admitted;

        GateRefusalReply(Consumer<KvException> refuse) {
            this.refuse = refuse;
        }

        @Override
        public void complete(BytesValue message) {
            // the handler has responded
        }

        @Override
        public void fail(KvException refusal) {
            if (!admitted) {
                refuse.accept(refusal);
            }
        }
    }
}
