package kv.fuzz.rig;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kv.api.method.Method;
import kv.api.method.Methods;
import kv.api.pb.etcdserverpb.Member;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberAddResponse;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.SnapshotRequest;
import kv.api.pb.etcdserverpb.SnapshotResponse;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.Services;
import kv.api.spi.client.ClientSession;

/// A cluster with one member and the [FixedKeys], which no call changes. It responds on the
/// caller's thread, mostly with an empty message. Locks and campaigns wait for ever.
public final class FixedCluster implements ClientSession {

    private static final Member MEMBER = Member.newBuilder().setID(1).setName("a")
            .addPeerURLs("http://a.invalid:2380").addClientURLs("http://a.invalid:2379").build();
    /// The data, and its hash.
    private static final List<SnapshotResponse> SNAPSHOT = Stream.of(512, 32).map(size ->
            SnapshotResponse.newBuilder().setBlob(ByteString.copyFrom(new byte[size])).build())
            .toList();

    private final Map<Class<?>, Method<?, ?, ?>> methodsByRequest = new HashMap<>();
    private Services services = Services.none();

    public FixedCluster() {
        for (Method<?, ?, ?> method : Methods.ALL) {
            methodsByRequest.putIfAbsent(empty(method.requests()).getClass(), method);
            add(method.service());
        }
    }

    private <S> void add(Class<S> service) {
        services = services.with(service, service.cast(Proxy.newProxyInstance(
                service.getClassLoader(), new Class<?>[] {service},
                (_, _, arguments) -> serve(arguments))));
    }

    /// @param arguments the call, the request unless requests are streamed, and the reply
    @SuppressWarnings("unchecked")
    private RequestSink<MessageLite> serve(Object[] arguments) {
        if (arguments[1] instanceof ReplyStream<?> replies) {
            return new Responder((ReplyStream<MessageLite>) replies);
        }
        var request = (MessageLite) arguments[1];
        if (methodsByRequest.get(request.getClass()).mayIdle()) {
            return null;
        }
        if (arguments[2] instanceof ReplyStream<?> replies) {
            if (request instanceof SnapshotRequest) {
                SNAPSHOT.forEach(((ReplyStream<MessageLite>) replies)::next);
            }
            replies.complete();
        } else {
            ((Reply<MessageLite>) arguments[2]).complete(response(request));
        }
        return null;
    }

    private MessageLite response(MessageLite request) {
        return switch (request) {
            case RangeRequest range -> FixedKeys.range(range);
            case TxnRequest txn -> FixedKeys.txn(txn);
            case StatusRequest _ -> StatusResponse.newBuilder().setHeader(FixedKeys.HEADER)
                    .setLeader(MEMBER.getID()).setVersion("3.7.1").build();
            case MemberListRequest _ -> MemberListResponse.newBuilder()
                    .setHeader(FixedKeys.HEADER).addMembers(MEMBER).build();
            case MemberAddRequest _ ->
                    MemberAddResponse.newBuilder().setMember(MEMBER).addMembers(MEMBER).build();
            default -> empty(methodsByRequest.get(request.getClass()).responses());
        };
    }

    private static MessageLite empty(Parser<? extends MessageLite> parser) {
        try {
            return parser.parseFrom(ByteString.EMPTY);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Responds to each request of a stream.
    private final class Responder implements RequestSink<MessageLite> {
        private final ReplyStream<MessageLite> replies;

        Responder(ReplyStream<MessageLite> replies) {
            this.replies = replies;
        }

        @Override
        public void next(MessageLite request) {
            (request instanceof WatchRequest watch
                    ? FixedKeys.watch(watch) : List.of(response(request))).forEach(replies::next);
        }

        @Override
        public void halfClosed() {
            replies.complete();
        }
    }

    @Override
    public Services services() {
        return services;
    }

    @Override
    public Services servicesOf(String endpoint) {
        return services;
    }

    @Override
    public boolean awaitConnected() {
        return true;
    }

    @Override
    public void close() {
        // there is no connection
    }
}
