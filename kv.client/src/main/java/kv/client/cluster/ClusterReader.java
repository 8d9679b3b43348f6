package kv.client.cluster;

import com.google.protobuf.MessageLite;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmResponse;
import kv.api.pb.etcdserverpb.Member;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberListResponse;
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

/// Queries a cluster: status, members, alarms, a linearizable read of a key like
/// `etcdctl endpoint health`, and a [MemberProbe] of each member. The calls run in parallel; the
/// caller blocks. Thread-safe.
public final class ClusterReader {

    private final ClientSession session;
    private final List<String> endpoints;
    private final Supplier<ClientCall> call;

    /// @param call creates the context of each call, with a timeout and the user's token
    public ClusterReader(ClientSession session, Supplier<ClientCall> call) {
        this(session, List.of(ProbeRound.ANY_ENDPOINT), call);
    }

    /// @param endpoints those of the session. They may reach members whose advertised URLs do not,
    ///     or servers that the cluster does not list
    public ClusterReader(ClientSession session, List<String> endpoints, Supplier<ClientCall> call) {
        this.session = session;
        this.endpoints = endpoints;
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
                call(), MemberProbe.HEALTH_READ, reply));
        var readTime = read.future().handle((answer, refusal) -> System.nanoTime() - started);
        try {
            if (status.await().getLeader() != 0) {
                // The list of alarms goes through the log, which would look like a lag meanwhile.
                answered(alarms);
            }
            // Without a quorum the read takes its whole time limit, as do the silent members.
            StatusResponse first = status.await();
            List<Member> listed = answered(members).map(MemberListResponse::getMembersList)
                    .filter(list -> !list.isEmpty()).orElseGet(() -> List.of(alone(first)));
            // A single proxy has just responded, even if it advertises a wrong address.
            long responder = listed.size() == 1 && listed.getFirst().getID() == ProbeRound.PROXY_ID
                    ? ProbeRound.PROXY_ID : first.getHeader().getMemberId();
            ProbeRound round = ProbeRound.read(session, addresses(listed, first), call);
            List<MemberView> views = new LearnerReader(session, call).describe(listed.stream()
                    .map(member -> view(member, round, first, responder)).toList(),
                    first.getLeader());
            checkToken(read);
            return view(first, views, alarms,
                    new ClusterView.Read(failure(read), readTime.join() / 1_000),
                    ClusterChecks.of(views, round, differentLists(round), failure(alarms)));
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

    private static ClusterView view(StatusResponse status, List<MemberView> views,
            AwaitedReply<AlarmResponse> alarms, ClusterView.Read read, ClusterChecks checks) {
        List<ClusterView.Alarm> raised = answered(alarms).stream()
                .flatMap(answer -> answer.getAlarmsList().stream())
                .map(alarm -> new ClusterView.Alarm(alarm.getMemberID(), alarm.getAlarm().name()))
                .toList();
        return new ClusterView(Optional.empty(), status.getHeader().getClusterId(),
                status.getLeader(), status.getHeader().getMemberId(), status.getRaftTerm(),
                status.getHeader().getRevision(), views, raised, read, checks);
    }

    /// The endpoints, and a URL of each member but the one that has responded at an endpoint.
    private List<String> addresses(List<Member> members, StatusResponse first) {
        return Stream.concat(endpoints.stream(), members.stream()
                .filter(member -> member.getID() != first.getHeader().getMemberId())
                .flatMap(member -> urls(member).stream().limit(1))).toList();
    }

    /// Lists also differ if a member is added or removed between two reads. But the reads are
    /// linearizable, so those of a second round all see that change.
    private List<String> differentLists(ProbeRound round) {
        var groups = round.addressesByMemberIds();
        if (groups.size() < 2) {
            return List.of();
        }
        var again = ProbeRound.read(session, List.copyOf(round.probes().keySet()), call);
        return again.addressesByMemberIds().keySet().stream().filter(groups::containsKey).count()
                < 2 ? List.of() : again.describeLists();
    }

    /// A member may advertise URLs with and without TLS.
    private List<String> urls(Member member) {
        return member.getClientURLsList().stream()
                .sorted(Comparator.comparing(url -> !session.takesLogin(url))).toList();
    }

    private MemberView view(Member member, ProbeRound round, StatusResponse first, long responder) {
        Optional<MemberProbe> probe = member.getID() == ProbeRound.PROXY_ID
                ? urls(member).stream().findFirst().map(round.probes()::get)
                : round.from(member.getID());
        Optional<StatusResponse> status = probe.flatMap(MemberProbe::status)
                .or(() -> Optional.of(first).filter(response -> responder == member.getID()));
        return new MemberView(member.getID(), member.getName(), member.getIsLearner(), urls(member),
                status, status.isEmpty() ? Optional.of(silence(member, round)) : Optional.empty());
    }

    private String silence(Member member, ProbeRound round) {
        if (member.getClientURLsCount() == 0) {
            return "it has not started yet";
        }
        MemberProbe probe = round.probes().get(urls(member).getFirst());
        return probe.status().isPresent() ? MemberView.OTHER_MEMBER
                : message(probe.failure().orElseThrow());
    }

    private static Member alone(StatusResponse status) {
        return Member.newBuilder().setID(status.getHeader().getMemberId())
                .setIsLearner(status.getIsLearner()).build();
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
