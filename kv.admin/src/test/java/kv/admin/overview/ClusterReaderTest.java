package kv.admin.overview;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.MessageLite;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.AlarmMember;
import kv.api.pb.etcdserverpb.AlarmResponse;
import kv.api.pb.etcdserverpb.AlarmType;
import kv.api.pb.etcdserverpb.Member;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.service.ClientCall;
import kv.api.service.ClusterService;
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.api.service.Reply;
import kv.api.service.Services;
import kv.api.spi.client.ClientSession;
import kv.client.advice.MemberFindings;
import kv.client.cluster.ClusterReader;
import kv.client.cluster.ClusterView;
import kv.client.cluster.MemberView;
import kv.client.events.LostMembers;
import kv.client.safety.BackupStatus;
import kv.client.safety.DataSafety;
import org.junit.jupiter.api.Test;

class ClusterReaderTest {

    /// The id of a member. Ids are unsigned numbers, so this one is negative as a `long`.
    private static final long FIRST = 0x886b03c4ae679a15L;
    private static final long SECOND = 0x12L;

    private final ScriptedCluster cluster = new ScriptedCluster();
    private final ClusterReader reader = new ClusterReader(cluster, ClientCall::unlimited);

    /// A cluster with one fixed response for each method, and an error for all others.
    private static final class ScriptedCluster implements ClientSession {

        private final Map<String, MessageLite> answers = new HashMap<>();
        private final Map<String, Integer> callCounts = new ConcurrentHashMap<>();

        ScriptedCluster() {
            answers.put("status", status());
            answers.put("memberList", MemberListResponse.newBuilder()
                    .addMembers(member(FIRST, "a")).addMembers(member(SECOND, "b")).build());
            answers.put("alarm", AlarmResponse.getDefaultInstance());
            answers.put("range", RangeResponse.getDefaultInstance());
        }

        private static StatusResponse status() {
            return StatusResponse.newBuilder().setHeader(ResponseHeader.newBuilder()
                            .setClusterId(0x0dL).setMemberId(FIRST).setRevision(9))
                    .setVersion("3.7.1").setLeader(FIRST).setRaftTerm(2).setDbSize(77).build();
        }

        private static Member member(long id, String name) {
            return Member.newBuilder().setID(id).setName(name)
                    .addClientURLs("http://" + name + ":2379").build();
        }

        private <S> S scripted(Class<S> type) {
            return type.cast(Proxy.newProxyInstance(
                    type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                        answer(method.getName(), (Reply<?>) arguments[2]);
                        return null;
                    }));
        }

        @SuppressWarnings("unchecked")
        private void answer(String method, Reply<?> reply) {
            callCounts.merge(method, 1, Integer::sum);
            MessageLite message = answers.get(method);
            if (message == null) {
                reply.fail(new KvException(StatusCode.UNIMPLEMENTED, "no " + method));
            } else {
                ((Reply<MessageLite>) reply).complete(message);
            }
        }

        @Override
        public Services services() {
            return Services.none()
                    .with(MaintenanceService.class, scripted(MaintenanceService.class))
                    .with(ClusterService.class, scripted(ClusterService.class))
                    .with(KvService.class, scripted(KvService.class));
        }

        @Override
        public Services servicesOf(String endpoint) {
            if (!endpoint.startsWith("http:")) {
                throw new KvException(StatusCode.UNAVAILABLE, "no way to " + endpoint);
            }
            return Services.none();
        }

        @Override
        public boolean takesLogin(String url) {
            return url.startsWith("https:");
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

    @Test
    void readsTheStatusOfAllMembers() {
        ClusterView view = reader.read();
        assertEquals(2, view.members().size());
        assertEquals(77, view.members().getFirst().status().orElseThrow().getDbSize());
        assertEquals(Optional.of("MaintenanceService is not served"),
                view.members().getLast().silence());
        assertEquals(9, view.revision());
        assertTrue(view.read().failure().isEmpty());
    }

    @Test
    void showsAMemberWithAnUnusableUrl() {
        cluster.answers.put("memberList", MemberListResponse.newBuilder()
                .addMembers(ScriptedCluster.member(FIRST, "a"))
                .addMembers(Member.newBuilder().setID(SECOND).addClientURLs("https://b:2379"))
                .build());
        assertEquals(Optional.of("no way to https://b:2379"),
                reader.read().members().getLast().silence());
    }

    @Test
    void asksAMemberAtAUrlThatTakesTheLogin() {
        cluster.answers.put("memberList", MemberListResponse.newBuilder()
                .addMembers(ScriptedCluster.member(SECOND, "b").toBuilder()
                        .addClientURLs("https://b:2379")).build());
        MemberView member = reader.read().members().getLast();
        assertEquals(Optional.of("no way to https://b:2379"), member.silence());
        assertEquals(List.of("https://b:2379", "http://b:2379"), member.clientUrls());
    }

    /// The console subtracts one read for each query from the member's count of calls.
    @Test
    void eachQueryReadsOneKey() {
        reader.read();
        reader.read();
        assertEquals(2, cluster.callCounts.get("range"));
    }

    @Test
    void worksWithoutOptionalServices() {
        cluster.answers.remove("memberList");
        cluster.answers.remove("alarm");
        ClusterView view = reader.read();
        assertEquals(List.of(FIRST), view.members().stream().map(MemberView::id).toList());
        assertEquals(List.of(), view.alarms());
    }

    @Test
    void reportsWhyAReadFailed() {
        cluster.answers.remove("range");
        assertEquals(Optional.of("no range"), reader.read().read().failure());
    }

    @Test
    void reportsNothingWithoutAStatus() {
        cluster.answers.remove("status");
        assertEquals(Optional.of("no status"), reader.read().silence());
    }

    @Test
    void excludesTheConsolesOwnCalls() {
        cluster.answers.put("alarm", AlarmResponse.newBuilder().addAlarms(AlarmMember.newBuilder()
                .setMemberID(SECOND).setAlarm(AlarmType.NOSPACE)).build());
        Measurements measured = Measurements.of("""
                grpc_server_started_total{grpc_method="Range",grpc_service="etcdserverpb.KV"} 5
                """);
        Status status = new StatusDocument(reader.read(), measured, Map.of(), List.of(), 3, 1)
                .document(MemberFindings.UNKNOWN, LostMembers.UNKNOWN);
        Status.Member first = status.members().orElseThrow().getFirst();
        assertEquals("886b03c4ae679a15", first.id());
        assertEquals("leader", first.role());
        assertEquals(Optional.empty(), first.report().quotaBytes());
        assertEquals(Optional.of(List.of(new Status.Alarm("NOSPACE", "b"))), status.alarms());
        assertEquals(2.0, status.calls().get("Range"));
    }

    @Test
    void aLateBackupIsTheVerdictOfAHealthyCluster() {
        ClusterView view = new ClusterView(Optional.empty(), 1, FIRST, FIRST, 2, 9,
                List.of(member(FIRST, ScriptedCluster.status())), List.of(),
                new ClusterView.Read(Optional.empty(), 1));
        var late = new BackupStatus(
                true, Optional.of(Duration.ofMinutes(2)), Duration.ofSeconds(5), 7, "", false);
        Status status = new StatusDocument(view, Measurements.of(""), Map.of(), List.of(), 0, 1)
                .document(MemberFindings.of(
                                new DataSafety(Optional.of(late), List.of(), List.of())),
                        LostMembers.UNKNOWN);
        assertEquals("concern", status.verdict().level());
        assertEquals(Optional.of(new Status.Backup(status.verdict().sentence(), Optional.of(7L),
                Optional.of(120_000L))), status.backup());
    }

    @Test
    void reportsLagAndRoundTrips() {
        StatusResponse leader = ScriptedCluster.status().toBuilder().setRaftIndex(90).build();
        StatusResponse follower = leader.toBuilder().setRaftIndex(83).build();
        ClusterView view = new ClusterView(Optional.empty(), 1, FIRST, FIRST, 2, 9, List.of(
                member(FIRST, leader), member(SECOND, follower)), List.of(),
                new ClusterView.Read(Optional.empty(), 1));
        String peer = "{To=\"" + Long.toHexString(SECOND) + "\"} ";
        Measurements measured = Measurements.of(
                "etcd_network_peer_round_trip_time_seconds_sum" + peer + "0.5\n"
                + "etcd_network_peer_round_trip_time_seconds_count" + peer + "10\n");
        List<Status.Member> members = new StatusDocument(
                view, measured, Map.of(), List.of(2.0), 0, 1)
                .document(MemberFindings.UNKNOWN, LostMembers.UNKNOWN)
                .members().orElseThrow();
        assertEquals(Optional.of(0L), members.getFirst().lag());
        assertEquals(Optional.empty(), members.getFirst().trips());
        assertEquals(Optional.of(7L), members.getLast().lag());
        assertEquals(Optional.of(10.0), members.getLast().trips());
        assertEquals(Optional.of(0.5), members.getLast().tripSeconds());
    }

    @Test
    void reportsTheCallsOfOtherMembersAndNoRoundTripToASilentOne() {
        ClusterView view = new ClusterView(Optional.empty(), 1, FIRST, FIRST, 2, 9, List.of(
                member(FIRST, ScriptedCluster.status()), new MemberView(SECOND, "b", false,
                        List.of(), Optional.empty(), Optional.of("refused"))), List.of(),
                new ClusterView.Read(Optional.empty(), 1));
        Measurements measured = Measurements.of("etcd_network_peer_round_trip_time_seconds_count"
                + "{To=\"" + Long.toHexString(SECOND) + "\"} 10\n");
        Measurements other = Measurements.of("""
                grpc_server_started_total{grpc_method="Put",grpc_service="etcdserverpb.KV"} 5
                """);
        List<Status.Member> members = new StatusDocument(view, measured,
                Map.of(FIRST, other.scrape()), List.of(), 0, 1)
                .document(MemberFindings.UNKNOWN, LostMembers.UNKNOWN)
                .members().orElseThrow();
        assertEquals(Optional.of(Map.of("Put", 5.0)), members.getFirst().calls());
        assertEquals(Optional.empty(), members.getLast().calls());
        assertEquals(Optional.empty(), members.getLast().trips());
    }

    private static MemberView member(long id, StatusResponse status) {
        return new MemberView(id, "", false, List.of(), Optional.of(status), Optional.empty());
    }
}
