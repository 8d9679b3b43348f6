package kv.server.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.MessageLite;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.AuthenticateResponse;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.MemberPromoteResponse;
import kv.api.pb.etcdserverpb.MemberRemoveRequest;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.service.AuthService;
import kv.api.service.CallContext;
import kv.api.service.ClusterService;
import kv.api.service.MaintenanceService;
import kv.api.service.Reply;
import kv.api.service.Services;
import kv.api.spi.client.ClientProvider;
import kv.api.spi.client.ClientSession;
import kv.api.spi.client.ClientTls;
import kv.member.cluster.version.MemberRoom;
import kv.member.config.Discovery;
import kv.store.schema.MemberRow;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `--join` names `old`, which runs etcd 3.4, and a follower. Only `leader` promotes.
class RemoteMemberApiTest {

    private final List<String> calls = new ArrayList<>();
    private RemoteMemberApi api;
    private KvException followerRefusal = new KvException(ErrorCode.TIMEOUT);

    @BeforeEach
    void skipTheOldMember(@TempDir Path temp) throws IOException {
        ClientSession session = fake(ClientSession.class,
                (proxy, method, arguments) ->
                        arguments == null ? null : services((String) arguments[0]));
        api = new RemoteMemberApi(new Discovery.Join(
                List.of(URI.create("http://old:1"), URI.create("http://follower:1")),
                ClientTls.NONE, "root", Optional.of(Files.writeString(temp.resolve("p"), " a\r\n")),
                false), () -> fake(ClientProvider.class, (proxy, method, given) -> session),
                Duration.ZERO);
        assertTrue(assertThrows(JoinObstacle.class, api::list).getMessage().contains("etcd 3.4"));
        api.list();
        calls.clear();
    }

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @SuppressWarnings("unchecked")
    private Services services(String url) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            calls.add(url + " " + method.getName() + " "
                    + ((CallContext) arguments[0]).metadata("token").orElse(""));
            ((Reply<MessageLite>) arguments[2]).complete(answer(url, arguments[1]));
            return null;
        };
        return Services.none().with(AuthService.class, fake(AuthService.class, handler))
                .with(MaintenanceService.class, fake(MaintenanceService.class, handler))
                .with(ClusterService.class, fake(ClusterService.class, handler));
    }

    private MessageLite answer(String url, Object request) {
        return switch (request) {
            case AuthenticateRequest login -> AuthenticateResponse.newBuilder()
                    .setToken("[" + login.getPassword() + "]").build();
            case StatusRequest statusRequest -> StatusResponse.newBuilder()
                    .setVersion(url.contains("old") ? "3.4.23" : "3.5.0").build();
            case MemberListRequest list when list.getLinearizable() ->
                    MemberListResponse.getDefaultInstance();
            case MemberRemoveRequest remove -> throw new KvException(StatusCode.UNKNOWN,
                    "auth: authentication failed, password was given for no password user");
            case MemberAddRequest memberAddRequest -> throw new KvException(ErrorCode.UNHEALTHY);
            default -> Optional.of(MemberPromoteResponse.getDefaultInstance())
                    .filter(response -> url.contains("leader"))
                    .orElseThrow(() -> followerRefusal);
        };
    }

    private void promote(String... leaderUrls) {
        api.promote(9, new ClusterRoster(1, 1, 0,
                List.of(new MemberRow(1, List.of(), false, "leader", List.of(leaderUrls))),
                new ClusterRoster.DiskUsage(0, 0)));
    }

    @Test
    void aPromotionThatFailsGoesToTheLeaderWithTheTokenAlone() {
        promote("http://leader:1", "https://leader:2");

        assertEquals(List.of("http://follower:1 memberPromote [ a]",
                "https://leader:2 memberPromote [ a]"), calls);
    }

    @Test
    void aClusterThatAddsNoMemberWhileAVoterIsDownIsToldToStartIt() {
        var obstacle =
                assertThrows(JoinObstacle.class, () -> api.addLearner(List.of("http://m:2")));

        assertTrue(obstacle.nextStep().startsWith("start the voters"), obstacle.nextStep());
    }

    @Test
    void aUserWithoutAPasswordIsToldOfTheOtherCredentials() {
        var obstacle = assertThrows(JoinObstacle.class, () -> api.remove(1));
        assertTrue(obstacle.nextStep().contains("--join-cert"), obstacle.nextStep());
    }

    @Test
    void nothingGoesWithoutTlsToAnUrlThatTheUserHasNotChosen() {
        assertThrows(JoinObstacle.class, () -> promote("http://leader:1"));

        assertEquals(List.of("http://follower:1 memberPromote [ a]"), calls);
    }

    @Test
    void aRefusalForLackOfRoomIsNotRetriedAtTheLeader() {
        String reason = MemberRoom.REFUSAL + "95 %";
        followerRefusal = new KvException(StatusCode.FAILED_PRECONDITION, reason + ". Next: raise");
        var obstacle = assertThrows(JoinObstacle.class, () -> promote("https://leader:2"));

        assertEquals(reason, obstacle.getMessage());
        assertEquals(LearnerPromotion.ROOM_ADVICE, obstacle.nextStep());
    }
}
