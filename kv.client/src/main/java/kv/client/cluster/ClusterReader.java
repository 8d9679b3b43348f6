package kv.client.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmResponse;
import kv.api.pb.etcdserverpb.Member;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.service.AwaitedReply;
import kv.api.service.ClientCall;
import kv.api.service.ClusterService;
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.api.service.Reply;
import kv.api.service.Services;
import kv.api.spi.client.ClientSession;
import kv.client.access.Logins;

/// Queries a cluster: status, members, alarms, and one linearizable read of a key like
/// `etcdctl endpoint health`. The calls run in parallel; the caller blocks. Thread-safe.
public final class ClusterReader {

    private static final ByteString HEALTH_KEY = ByteString.copyFromUtf8("health");

    private final ClientSession session;
    private final Supplier<ClientCall> call;

    /// @param call creates the context of each call, with a timeout and the user's token
    public ClusterReader(ClientSession session, Supplier<ClientCall> call) {
        this.session = session;
        this.call = call;
    }

    /// Queries the cluster and waits for the responses.
    ///
    /// @throws KvException if the cluster expects a login
    public ClusterView read() {
        Services services = session.services();
        AwaitedReply<StatusResponse> status = status(services);
        AwaitedReply<MemberListResponse> members = new AwaitedReply<>();
        ask(services, ClusterService.class, members, (cluster, reply) -> cluster.memberList(
                call(), MemberListRequest.getDefaultInstance(), reply));
        AwaitedReply<AlarmResponse> alarms = new AwaitedReply<>();
        ask(services, MaintenanceService.class, alarms, (maintenance, reply) -> maintenance.alarm(
                call(), AlarmRequest.getDefaultInstance(), reply));
        long started = System.nanoTime();
        AwaitedReply<RangeResponse> read = new AwaitedReply<>();
        ask(services, KvService.class, read, (kv, reply) -> kv.range(
                call(), RangeRequest.newBuilder().setKey(HEALTH_KEY).build(), reply));
        var readTime = read.future().handle((answer, refusal) -> System.nanoTime() - started);
        try {
            if (status.await().getLeader() != 0) {
                // The list of alarms goes through the log, which would look like a lag meanwhile.
                answered(alarms);
            }
            // Without a quorum the read takes its whole time limit, as do the silent members.
            List<MemberView> views = new LearnerReader(session, call)
                    .describe(members(status.await(), members), status.await().getLeader());
            checkToken(read);
            return view(status.await(), views, alarms,
                    new ClusterView.Read(failure(read), readTime.join() / 1_000));
        } catch (KvException refusal) {
            if (Logins.needed(refusal)) {
                throw refusal;
            }
            return ClusterView.silent(refusal.getMessage());
        }
    }

    /// etcd 3.4 returns its status to everybody, so only the read shows that a login has ended.
    private static void checkToken(AwaitedReply<RangeResponse> read) {
        try {
            read.await();
        } catch (KvException refusal) {
            if (Logins.outdated(refusal)) {
                throw refusal;
            }
        }
    }

    private List<MemberView> members(
            StatusResponse status, AwaitedReply<MemberListResponse> members) {
        long answering = status.getHeader().getMemberId();
        return answered(members)
                .map(list -> members(list.getMembersList(), answering, status))
                .filter(list -> !list.isEmpty())
                .orElseGet(() -> List.of(alone(answering, status)));
    }

    private static ClusterView view(StatusResponse status, List<MemberView> views,
            AwaitedReply<AlarmResponse> alarms, ClusterView.Read read) {
        List<ClusterView.Alarm> raised = answered(alarms).stream()
                .flatMap(answer -> answer.getAlarmsList().stream())
                .map(alarm -> new ClusterView.Alarm(alarm.getMemberID(), alarm.getAlarm().name()))
                .toList();
        return new ClusterView(Optional.empty(), status.getHeader().getClusterId(),
                status.getLeader(), status.getHeader().getMemberId(), status.getRaftTerm(),
                status.getHeader().getRevision(), views, raised, read);
    }

    /// Queries all other members in parallel, each at its first client URL.
    private List<MemberView> members(
            List<Member> members, long answering, StatusResponse answer) {
        List<AwaitedReply<StatusResponse>> asked = new ArrayList<>();
        for (Member member : members) {
            if (member.getID() == answering) {
                asked.add(again(answer));
            } else {
                asked.add(statusOf(member));
            }
        }
        List<MemberView> views = new ArrayList<>();
        for (int i = 0; i < asked.size(); i++) {
            views.add(view(members.get(i), asked.get(i)));
        }
        return views;
    }

    /// Asks the member that has responded first, at the same moment as the others. Its own client
    /// URL may not be reachable from here.
    private AwaitedReply<StatusResponse> again(StatusResponse first) {
        var latest = new AwaitedReply<StatusResponse>();
        status(session.services()).future().whenComplete((now, _) -> latest.complete(
                now != null && now.getHeader().getMemberId() == first.getHeader().getMemberId()
                        ? now : first));
        return latest;
    }

    private AwaitedReply<StatusResponse> statusOf(Member member) {
        if (member.getClientURLsCount() == 0) {
            return refused(new KvException(StatusCode.UNAVAILABLE, "it has not started yet"));
        }
        try {
            return status(session.servicesOf(urls(member).getFirst()));
        } catch (KvException unreachable) {
            return refused(unreachable);
        }
    }

    private static AwaitedReply<StatusResponse> refused(KvException reason) {
        var refused = new AwaitedReply<StatusResponse>();
        refused.fail(reason);
        return refused;
    }

    /// A member may advertise URLs with and without TLS.
    private List<String> urls(Member member) {
        return member.getClientURLsList().stream()
                .sorted(Comparator.comparing(url -> !session.takesLogin(url))).toList();
    }

    private MemberView view(Member member, AwaitedReply<StatusResponse> asked) {
        return new MemberView(member.getID(), member.getName(), member.getIsLearner(),
                urls(member), answered(asked), failure(asked));
    }

    private static MemberView alone(long id, StatusResponse status) {
        return new MemberView(id, "", status.getIsLearner(), List.of(),
                Optional.of(status), Optional.empty());
    }

    private AwaitedReply<StatusResponse> status(Services services) {
        var status = new AwaitedReply<StatusResponse>();
        ask(services, MaintenanceService.class, status, (maintenance, reply) -> maintenance.status(
                call(), StatusRequest.getDefaultInstance(), reply));
        return status;
    }

    private ClientCall call() {
        return call.get();
    }

    private static <S, M extends MessageLite> void ask(
            Services services, Class<S> type, AwaitedReply<M> reply,
            BiConsumer<S, Reply<M>> question) {
        services.find(type).ifPresentOrElse(
                service -> question.accept(service, reply),
                () -> reply.fail(new KvException(
                        StatusCode.UNIMPLEMENTED, type.getSimpleName() + " is not served")));
    }

    private static <M extends MessageLite> Optional<M> answered(AwaitedReply<M> reply) {
        try {
            return Optional.of(reply.await());
        } catch (KvException refusal) {
            return Optional.empty();
        }
    }

    private static Optional<String> failure(AwaitedReply<?> reply) {
        return reply.future().handle((answer, refusal) -> Optional.ofNullable(refusal)
                .map(ClusterReader::message)).join();
    }

    private static String message(Throwable refusal) {
        Function<Throwable, String> own = Throwable::getMessage;
        return refusal.getCause() == null ? own.apply(refusal) : own.apply(refusal.getCause());
    }
}
