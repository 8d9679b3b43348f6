package kv.plugin.proxy.grpc.member;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.Member;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.service.CallContext;
import kv.api.service.MaintenanceService;
import kv.api.service.Reply;
import kv.api.service.Services;
import kv.api.spi.program.ProgramLog;
import org.junit.jupiter.api.Test;

class MembersTest {

    private final List<String> logged = new ArrayList<>();
    private final ProgramLog log = (ProgramLog) Proxy.newProxyInstance(
            ProgramLog.class.getClassLoader(), new Class<?>[] {ProgramLog.class},
            (_, _, arguments) -> {
                logged.add(arguments[0] + " " + ((Object[]) arguments[1])[1]);
                return null;
            });
    private final Members members = new Members(_ -> member(), List.of("a"), log);
    private Duration responseTime = Duration.ZERO;

    /// A member whose status arrives if the call's deadline allows for [#responseTime].
    @SuppressWarnings("unchecked") // only the status is requested
    private Services member() {
        return Services.none().with(MaintenanceService.class,
                (MaintenanceService) Proxy.newProxyInstance(
                        MaintenanceService.class.getClassLoader(),
                        new Class<?>[] {MaintenanceService.class}, (_, _, arguments) -> {
                            respond((CallContext) arguments[0],
                                    (Reply<StatusResponse>) arguments[2]);
                            return null;
                        }));
    }

    private void respond(CallContext call, Reply<StatusResponse> reply) {
        if (call.deadlineNs() - System.nanoTime() > responseTime.toNanos()) {
            reply.complete(StatusResponse.newBuilder().setLeader(1).build());
        } else {
            reply.fail(new KvException(StatusCode.DEADLINE_EXCEEDED, "deadline exceeded"));
        }
    }

    @Test
    void aSlowResponseCountsOnlyAfterTheFirstOne() {
        logged.clear();
        responseTime = Duration.ofSeconds(5);
        members.check();
        assertEquals(List.of(), logged);
        members.check();
        assertEquals(List.of("stopped using the endpoint a"), logged);
    }

    @Test
    void followsOnlyUrlsThatTakeALogin() {
        MemberListResponse list = MemberListResponse.newBuilder().addMembers(
                Member.newBuilder().addClientURLs("http://b").addClientURLs("https://b")).build();
        members.follow(list, _ -> false);
        members.follow(list, url -> url.startsWith("https:"));
        assertEquals(List.of("using the endpoints [a]", "using the endpoints [https://b]"), logged);
    }

    @Test
    void logsTheEndpointsWhenTheyChange() {
        members.use(List.of("a", "b"));
        members.use(List.of("b", "a"));
        assertEquals(List.of("using the endpoints [a]", "using the endpoints [a, b]"), logged);
    }
}
