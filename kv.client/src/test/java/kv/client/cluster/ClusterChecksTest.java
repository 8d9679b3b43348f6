package kv.client.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.MessageLite;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AlarmResponse;
import kv.api.pb.etcdserverpb.Member;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.service.ClientCall;
import kv.api.service.ClusterService;
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.api.service.Reply;
import kv.api.service.Services;
import kv.api.spi.client.ClientSession;
import kv.client.cluster.Verdict.Level;
import org.junit.jupiter.api.Test;

/// The verdict on three scripted members, which advertise the addresses `m1` to `m3`.
class ClusterChecksTest {

    private final Server first = new Server(1);
    private final Server third = new Server(3);
    private final Map<String, Server> servers =
            new HashMap<>(Map.of("m1", first, "m2", new Server(2), "m3", third));

    private static final class Server {
        private final long id;
        private final Map<String, ErrorCode> errors = new HashMap<>();
        private String version = "3.7.1";
        private long leader = 1;
        private Supplier<List<Integer>> members = () -> List.of(1, 2, 3);

        Server(long id) {
            this.id = id;
        }

        private MessageLite answer(Object request) {
            return switch (request) {
                case StatusRequest statusRequest -> StatusResponse.newBuilder().setVersion(version)
                        .setHeader(ResponseHeader.newBuilder().setMemberId(id)).setLeader(leader)
                        .build();
                case MemberListRequest list -> MemberListResponse.newBuilder().addAllMembers(
                        members.get().stream().map(one -> Member.newBuilder().setID(one)
                                .setName("m" + one).addClientURLs("m" + one).build()).toList())
                        .build();
                case RangeRequest rangeRequest -> RangeResponse.getDefaultInstance();
                default -> AlarmResponse.getDefaultInstance();
            };
        }

        @SuppressWarnings("unchecked")
        private <S> S service(Class<S> type) {
            return proxy(type, (proxy, method, arguments) -> {
                var reply = (Reply<MessageLite>) arguments[2];
                String name = arguments[1] instanceof MemberListRequest list
                        && list.getLinearizable() ? "linearizable" : method.getName();
                if (errors.containsKey(name)) {
                    reply.fail(new KvException(errors.get(name)));
                } else {
                    reply.complete(answer(arguments[1]));
                }
                return null;
            });
        }

        Services services() {
            return Services.none().with(KvService.class, service(KvService.class))
                    .with(MaintenanceService.class, service(MaintenanceService.class))
                    .with(ClusterService.class, service(ClusterService.class));
        }
    }

    private static <S> S proxy(Class<S> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private void assertVerdict(Level level, String part, String... moreEndpoints) {
        ClientSession session = proxy(ClientSession.class, (proxy, method, arguments) ->
                method.getName().equals("takesLogin") ? true
                        : Optional.ofNullable(arguments == null ? first : servers.get(arguments[0]))
                                .map(Server::services).orElse(Services.none()));
        List<String> endpoints = Stream.concat(Stream.of("m1"), Stream.of(moreEndpoints)).toList();
        Verdict verdict =
                Verdict.of(new ClusterReader(session, endpoints, ClientCall::unlimited).read());
        assertEquals(level, verdict.level(), verdict.toString());
        assertTrue(verdict.toString().contains(part), verdict.toString());
    }

    @Test
    void eachVoterMustAnswerALinearizableRead() {
        assertVerdict(Level.HEALTHY, "3 members");
        third.errors.put("linearizable", ErrorCode.TIMEOUT);
        assertVerdict(Level.DEGRADED, "reads fail at m3 (etcdserver: request timed out)");
        third.leader = 0;
        assertVerdict(Level.DEGRADED, "reads fail at m3 (etcdserver: no leader)");
    }

    @Test
    void readsAKeyWhereTheListIsNotLinearizable() {
        servers.values().forEach(server -> server.version = "3.4.23");
        third.errors.put("range", ErrorCode.PERMISSION_DENIED);
        assertVerdict(Level.HEALTHY, "3 members");
        third.errors.put("range", ErrorCode.TIMEOUT);
        assertVerdict(Level.DEGRADED, "reads fail at m3");
    }

    @Test
    void theMembersMustAgreeOnWhoBelongs() {
        third.members = () -> List.of(3);
        assertVerdict(Level.DEGRADED, "m1 lists m1 (1), m2 (2), m3 (3); m3 lists m3 (3).");
    }

    @Test
    void anEndpointThatTheFirstDoesNotListIsComparedToo() {
        first.members = () -> List.of(1);
        assertVerdict(Level.DEGRADED, "disagree", "m2");
    }

    @Test
    void aProxyThatListsItselfIsNoOtherCluster() {
        servers.put("m0", new Server(1));
        servers.get("m0").members = () -> List.of(0);
        assertVerdict(Level.HEALTHY, "3 members", "m0");
        first.members = () -> List.of(0);
        assertVerdict(Level.CONCERN, "Unchecked: the members (a proxy hides them)", "m2");
    }

    @Test
    void aJoinBetweenTwoReadsIsNoDisagreement() {
        var answers = List.of(List.of(1, 2), List.of(1, 2, 3)).iterator();
        third.members = answers::next;
        assertVerdict(Level.HEALTHY, "3 members");
    }

    @Test
    void whatTheCallerMayNotCheckIsUnchecked() {
        third.errors.put("linearizable", ErrorCode.USER_EMPTY);
        assertVerdict(Level.CONCERN, "Unchecked: m3 (etcdserver: user name is empty)");
        third.errors.put("status", ErrorCode.PERMISSION_DENIED);
        assertVerdict(Level.CONCERN, "Unchecked: m3 (etcdserver: permission denied)");
    }

    @Test
    void alarmsThatCannotBeListedAreNotCalledAbsent() {
        first.errors.put("alarm", ErrorCode.TIMEOUT);
        assertVerdict(Level.CONCERN, "Unchecked: the alarms");
    }

    @Test
    void endpointsReachTheMembersThatTheirUrlsDoNot() {
        servers.put("tunnel3", servers.put("m3", first));
        assertVerdict(Level.CONCERN, "Unchecked: m3 (its URL leads to another member)");
        servers.remove("m3");
        servers.put("tunnel2", servers.remove("m2"));
        assertVerdict(Level.CONCERN, "unchecked, but not all down");
        assertVerdict(Level.HEALTHY, "3 members", "tunnel2", "tunnel3");
    }
}
