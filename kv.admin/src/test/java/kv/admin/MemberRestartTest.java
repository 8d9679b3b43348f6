package kv.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.MessageLite;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmResponse;
import kv.api.pb.etcdserverpb.AuthStatusResponse;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.AuthenticateResponse;
import kv.api.pb.etcdserverpb.Member;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.AuthService;
import kv.api.service.CallContext;
import kv.api.service.ClusterService;
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.Services;
import kv.api.service.WatchService;
import kv.api.spi.client.ClientSession;
import kv.api.spi.console.ConsoleOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What the console of member 1 does so that its pages outlast restarts.
@Timeout(60)
class MemberRestartTest {

    private final AtomicInteger loginCount = new AtomicInteger();
    private final Map<Integer, Set<String>> tokensByMember =
            Map.of(1, ConcurrentHashMap.newKeySet(), 2, ConcurrentHashMap.newKeySet());
    private String cookie = "a=b";
    private final AdminConsole console = AdminConsole.start(ConsoleOptions.local(
            URI.create("http://127.0.0.1:0"), new TwoMembers(), () -> "", true));

    private final class TwoMembers implements ClientSession {

        @Override
        public Services services() {
            return servicesOf("m1");
        }

        @Override
        public Services servicesOf(String endpoint) {
            int id = endpoint.equals("m2") ? 2 : 1;
            return Services.none().with(AuthService.class, service(AuthService.class, id))
                    .with(KvService.class, service(KvService.class, id))
                    .with(ClusterService.class, service(ClusterService.class, id))
                    .with(MaintenanceService.class, service(MaintenanceService.class, id))
                    .with(WatchService.class, (call, reply) -> new QuietWatch(reply));
        }

        @Override
        public boolean awaitConnected() {
            return true;
        }

        @Override
        public void close() {
            // nothing to close
        }
    }

    /// Reports progress up to revision 9 if the watcher asks for progress, and ends.
    private record QuietWatch(ReplyStream<WatchResponse> reply)
            implements RequestSink<WatchRequest> {

        @Override
        public void next(WatchRequest request) {
            WatchResponse progress = WatchResponse.newBuilder()
                    .setHeader(ResponseHeader.newBuilder().setRevision(9)).build();
            reply.next(progress.toBuilder().setCreated(true).build());
            if (request.getCreateRequest().getProgressNotify()) {
                reply.next(progress);
            }
            reply.complete();
        }

        @Override
        public void halfClosed() {
            // the console never half-closes a watch
        }
    }

    @SuppressWarnings("unchecked")
    private <S> S service(Class<S> type, int memberId) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (proxy, method, arguments) -> {
                    var reply = (Reply<MessageLite>) arguments[2];
                    Optional<String> token = ((CallContext) arguments[0]).metadata("token");
                    if (token.isEmpty() || tokensByMember.get(memberId).contains(token.get())) {
                        reply.complete(respond(memberId, arguments[1]));
                    } else {
                        reply.fail(new KvException(ErrorCode.INVALID_AUTH_TOKEN));
                    }
                    return null;
                }));
    }

    private MessageLite respond(int memberId, Object request) {
        return switch (request) {
            case AuthenticateRequest login -> issueToken();
            case StatusRequest status -> StatusResponse.newBuilder().setLeader(1)
                    .setHeader(ResponseHeader.newBuilder().setMemberId(memberId)).build();
            case MemberListRequest list -> MemberListResponse.newBuilder()
                    .addMembers(Member.newBuilder().setID(1).setName("m1").addClientURLs("m1"))
                    .addMembers(Member.newBuilder().setID(2).setName("m2").addClientURLs("m2"))
                    .build();
            case AlarmRequest alarms -> AlarmResponse.getDefaultInstance();
            case RangeRequest range -> RangeResponse.getDefaultInstance();
            default -> AuthStatusResponse.newBuilder().setEnabled(true).build();
        };
    }

    private AuthenticateResponse issueToken() {
        String token = "token" + loginCount.incrementAndGet();
        tokensByMember.values().forEach(tokens -> tokens.add(token));
        return AuthenticateResponse.newBuilder().setToken(token).build();
    }

    /// Returns the whole response. A request with a body is a POST.
    private String send(String path, String body) throws IOException {
        URI address = console.address();
        try (var socket = new Socket(address.getHost(), address.getPort())) {
            String method = body.isEmpty() ? "GET" : "POST";
            socket.getOutputStream().write(String.join("\r\n",
                    method + " /api/v1/" + path + " HTTP/1.0", "Host: localhost",
                    "Cookie: " + cookie, "Content-Length: " + body.length(), "", body)
                    .getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @BeforeEach
    void logIn() throws IOException {
        cookie = send("login", "{\"name\":\"root\",\"password\":\"secret\"}")
                .replaceFirst("(?s).*Set-Cookie: ([^;]*).*", "$1");
    }

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void showsTheVerdictAfterAnotherMemberHasLostTheToken() throws IOException {
        tokensByMember.get(2).clear();
        String status = send("status", "");
        assertTrue(status.contains("Healthy. 2 members"), status);
        assertEquals(2, loginCount.get());
    }

    @Test
    void keepsATokenThatAllMembersKnow() throws IOException {
        assertEquals("200", send("status", "").split(" ")[1]);
        assertEquals(1, loginCount.get());
    }

    @Test
    void doesNotBringAnExpiredLoginBack() throws IOException {
        tokensByMember.values().forEach(Set::clear);
        assertEquals("401", send("status", "").split(" ")[1]);
        assertEquals(1, loginCount.get());
    }

    @Test
    void aWatchResumesAfterTheReportedProgressButNotBeforeItsStart() throws IOException {
        String past = send("watch?revision=3", "");
        assertTrue(past.matches("(?s).*\"revision\":2,.*\"revision\":9,.*"), past);
        String future = send("watch?revision=20", "");
        assertTrue(future.matches("(?s).*\"revision\":19,.*\"revision\":19,.*"), future);
    }
}
