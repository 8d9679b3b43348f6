package kv.server.discovery;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.AuthenticateResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.service.AuthService;
import kv.api.service.AwaitedReply;
import kv.api.service.CallContext;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.Reply;
import kv.api.spi.client.ClientSession;
import kv.member.config.Discovery;

/// A registry in another etcd or kvd cluster (`--discovery-endpoints`), in which each member is a
/// key.
final class KeyRegistry implements Registry {

    private static final String ROOT = "/_etcd/registry/";

    private final Discovery.Keys settings;
    private final ClientSession session;
    private final String prefix;
    private String token = "";

    KeyRegistry(Discovery.Keys settings, ClientSession session) {
        this.settings = settings;
        this.session = session;
        this.prefix = ROOT + settings.token();
    }

    @Override
    public int size() {
        RangeResponse found = range(RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(prefix + "/_config/size")).build());
        if (found.getKvsCount() == 0) {
            throw new Refused("discovery: size key not found");
        }
        String size = found.getKvs(0).getValue().toStringUtf8();
        if (!size.matches("0*[1-9][0-9]{0,8}")) {
            throw new Refused("discovery: size key is bad");
        }
        return Integer.parseInt(size);
    }

    @Override
    public List<Entry> entries() {
        String members = prefix + "/members/";
        String end = prefix + "/members0"; // the character after the slash
        return range(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(members))
                .setRangeEnd(ByteString.copyFromUtf8(end)).build()).getKvsList().stream()
                .map(row -> new Entry(row.getKey().toStringUtf8().substring(members.length()),
                        row.getValue().toStringUtf8().strip(), row.getCreateRevision()))
                .filter(entry -> entry.member().contains("=")).toList();
    }

    @Override
    public void register(String id, String member) {
        KvService keys = session.services().find(KvService.class).orElseThrow();
        PutRequest request = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(prefix + "/members/" + id))
                .setValue(ByteString.copyFromUtf8(member)).build();
        this.<PutResponse>ask((call, reply) -> keys.put(call, request, reply));
    }

    private RangeResponse range(RangeRequest request) {
        KvService keys = session.services().find(KvService.class).orElseThrow();
        return ask((call, reply) -> keys.range(call, request, reply));
    }

    private <M extends MessageLite> M ask(BiConsumer<CallContext, Reply<M>> request) {
        try {
            if (!settings.user().isEmpty() && token.isEmpty()) {
                logIn();
            }
            ClientCall call = call();
            AwaitedReply<M> reply = new AwaitedReply<>();
            request.accept(token.isEmpty() ? call : call.with(Map.of("token", token)), reply);
            return reply.await();
        } catch (KvException e) {
            token = ""; // it may have expired
            throw new Unavailable(e.getMessage());
        }
    }

    private void logIn() {
        AwaitedReply<AuthenticateResponse> reply = new AwaitedReply<>();
        AuthService users = session.services().find(AuthService.class).orElseThrow();
        users.authenticate(call(), AuthenticateRequest.newBuilder().setName(settings.user())
                .setPassword(settings.password()).build(), reply);
        token = reply.await().getToken();
    }

    private ClientCall call() {
        return ClientCall.within(Duration.ofNanos(settings.requestTimeoutNs()));
    }

    @Override
    public void close() {
        session.close();
    }
}
