package kv.plugin.proxy.grpc.member;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.service.ClientCall;
import kv.api.service.MaintenanceService;
import kv.api.service.Reply;
import kv.api.service.Services;
import kv.api.spi.program.ProgramLog;

/// The members of the cluster. Calls are distributed in turn to the members that respond and know a
/// leader. Any thread.
public final class Members {

    private static final Duration CHECK_LIMIT = Duration.ofSeconds(2);
    /// The limit until any member has responded. The first call loads the code of gRPC and TLS,
    /// which takes seconds on a busy machine and says nothing about the member.
    private static final Duration FIRST_CHECK_LIMIT = Duration.ofSeconds(30);

    private final Function<String, Services> connect;
    private final ProgramLog log;
    private final AtomicInteger turn = new AtomicInteger();
    private volatile List<Member> all = List.of();
    private volatile Duration checkLimit = FIRST_CHECK_LIMIT;

    /// One member of the cluster, identified by its endpoint. Any thread.
    public static final class Member {

        private final String endpoint;
        private final Services services;
        private volatile boolean usable = true;

        private Member(String endpoint, Services services) {
            this.endpoint = endpoint;
            this.services = services;
        }

        /// The endpoint of the member: a URL or `host:port`.
        public String endpoint() {
            return endpoint;
        }

        /// Returns the member's service of this type.
        public <S> S service(Class<S> type) {
            return services.find(type).orElseThrow();
        }
    }

    /// @param connect returns the services of an endpoint
    /// @param endpoints the initial endpoints, at least one
    public Members(Function<String, Services> connect, List<String> endpoints, ProgramLog log) {
        this.connect = connect;
        this.log = log;
        use(endpoints);
    }

    /// Replaces the list of endpoints. Endpoints that were already in the list keep their
    /// connections.
    public void use(List<String> endpoints) {
        List<Member> known = all;
        all = endpoints.stream().distinct().map(endpoint -> known.stream()
                .filter(member -> member.endpoint.equals(endpoint)).findFirst()
                .orElseGet(() -> new Member(endpoint, connect.apply(endpoint)))).toList();
        if (!Set.copyOf(all).equals(Set.copyOf(known))) {
            log.info("using the endpoints", "endpoints", endpoints);
        }
    }

    /// Uses the client URLs of the voters in a list, unless none of them can be used.
    ///
    /// @param takesLogin whether the tokens and passwords of clients may be sent to a URL
    public void follow(MemberListResponse list, Predicate<String> takesLogin) {
        List<String> urls = list.getMembersList().stream().filter(member -> !member.getIsLearner())
                .flatMap(member -> member.getClientURLsList().stream()).filter(takesLogin).toList();
        if (!urls.isEmpty()) {
            use(urls);
        }
    }

    /// Number of members.
    public int size() {
        return all.size();
    }

    /// Selects the member for the next call. If no member is usable, each one is tried in turn.
    public Member next() {
        List<Member> usable = all.stream().filter(member -> member.usable).toList();
        List<Member> candidates = usable.isEmpty() ? all : usable;
        return candidates.get(Math.floorMod(turn.getAndIncrement(), candidates.size()));
    }

    /// Called when a call to a member has failed. If the member is not reachable, it gets no
    /// further calls until a [check][#check()] succeeds.
    public void failed(Member member, KvException refusal) {
        if (Refusals.unreachable(refusal)) {
            set(member, false, refusal.getMessage());
        }
    }

    /// Requests the status of every member. Called periodically.
    public void check() {
        all.forEach(member -> member.service(MaintenanceService.class).status(
                ClientCall.within(checkLimit), StatusRequest.getDefaultInstance(),
                new Reply<>() {
                    @Override
                    public void complete(StatusResponse status) {
                        checkLimit = CHECK_LIMIT;
                        set(member, status.getLeader() != 0, "it knows no leader");
                    }

                    @Override
                    public void fail(KvException refusal) {
                        boolean down = refusal.status() == StatusCode.UNAVAILABLE
                                || refusal.status() == StatusCode.DEADLINE_EXCEEDED;
                        set(member, !down, refusal.getMessage());
                    }
                }));
    }

    private void set(Member member, boolean usable, String reason) {
        if (member.usable != usable) {
            member.usable = usable;
            if (usable) {
                log.info("using the endpoint again", "endpoint", member.endpoint);
            } else {
                log.warn("stopped using the endpoint",
                        "endpoint", member.endpoint, "error", reason);
            }
        }
    }
}
