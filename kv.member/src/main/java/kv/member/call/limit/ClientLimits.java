package kv.member.call.limit;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmRequest.AlarmAction;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.call.limit.LimitAllowance.ReserveKind;
import kv.member.call.traffic.TrafficSource;
import kv.member.loop.Clock;
import kv.member.loop.TokenBucket;
import kv.store.auth.AuthState;

/// Refuses the calls of users and addresses that have used up their rate limits. A call counts for
/// both its user and its address. Any thread; callers without a limit touch no shared state.
public final class ClientLimits {

    /// The key that `endpoint health` reads.
    private static final ByteString HEALTH_KEY = ByteString.copyFromUtf8("health");
    private static final int MAX_CACHED_HOSTS = 1_024;
    private static final int MAX_RENEWING_PEERS = 1_024;
    private static final String KEEP_ALIVE_METHOD = "etcdserverpb.Lease/LeaseKeepAlive";

    private final Clock clock;
    private final Supplier<AuthState> accounts;
    /// Caches the results of [LimitSubject#host(String)], which is too slow for each call and watch
    /// event.
    private final Map<String, String> normalizedHosts = new ConcurrentHashMap<>();
    /// The connections under a limit that have lately asked to renew a lease.
    private final Set<String> renewingPeers = ConcurrentHashMap.newKeySet();
    private volatile Map<String, LimitAllowance> users = Map.of();
    private volatile Map<String, LimitAllowance> addresses = Map.of();
    /// The refusals of limits that were replaced or lifted, so that the metric never falls. Guarded
    /// by this object's lock.
    private long refusalsOfFormerLimits;

    /// The properties of a call on which rate limits depend.
    public interface LimitedCall {

        /// The caller's name; empty without a valid login, and while authentication is off.
        String user();

        /// The caller's host, without the port.
        String address();

        /// The caller's host and port, which tell its connection from others.
        String peer();

        /// The full name of the method, such as `etcdserverpb.KV/Put`.
        String method();

        /// The request of a unary call; null for a stream.
        MessageLite request();
    }

    /// @param accounts returns the latest users
    public ClientLimits(Clock clock, Supplier<AuthState> accounts) {
        this.clock = clock;
        this.accounts = accounts;
    }

    /// Creates an allowance that is full now.
    LimitAllowance newAllowance(RateLimit limit) {
        return new LimitAllowance(limit, clock.nowNs());
    }

    /// Replaces all limits.
    synchronized void use(Collection<LimitAllowance> all) {
        long refusals = refusalCount();
        users = byName(all, LimitSubject.Kind.USER);
        addresses = byName(all, LimitSubject.Kind.ADDRESS);
        refusalsOfFormerLimits += Math.max(0, refusals - refusalCount());
    }

    private synchronized long refusalCount() {
        return refusalsOfFormerLimits + Stream.of(users, addresses)
                .flatMap(byName -> byName.values().stream())
                .mapToLong(LimitAllowance::refusalCount).sum();
    }

    /// Registers the metrics.
    public void registerMetrics(MetricRegistry metrics) {
        metrics.gauge("kvd_client_limits", "The users and addresses that have a limit.", Map.of(),
                () -> users.size() + addresses.size());
        metrics.counter("kvd_client_limit_refusals_total",
                "Calls that were refused for the limit of their user or address.", Map.of(),
                this::refusalCount);
    }

    private static Map<String, LimitAllowance> byName(Collection<LimitAllowance> all,
            LimitSubject.Kind kind) {
        return all.stream().filter(one -> one.limit().subject().kind() == kind).collect(
                Collectors.toUnmodifiableMap(one -> one.limit().subject().name(), one -> one));
    }

    /// Checks a unary call, or the opening of a stream. One of the [ReliefRequests] counts, but is
    /// never refused. Listing the alarms frees nothing, and has a reserve instead.
    ///
    /// @throws kv.api.KvException if the caller has used up a limit
    public void admit(LimitedCall call) {
        MessageLite request = call.request();
        count(call, request, !ReliefRequests.includes(request)
                || request instanceof AlarmRequest alarm && alarm.getAction() == AlarmAction.GET);
    }

    /// Counts a request of a stream. Only a request for a new watcher can be refused individually;
    /// any other refusal would end the stream.
    ///
    /// @throws kv.api.KvException to refuse the watcher
    public void onStreamRequest(LimitedCall call, MessageLite request) {
        count(call, request, request instanceof WatchRequest watch && watch.hasCreateRequest());
    }

    private void count(LimitedCall call, MessageLite request, boolean mayRefuse) {
        LimitAllowance user = userAllowance(call);
        LimitAllowance address = addressAllowance(call.address());
        if (user == null && address == null) {
            return;
        }
        if (isExempt(call)) {
            noteRenewal(call);
            return;
        }
        long nowNs = clock.nowNs();
        ReserveKind kind = reserveKind(call);
        if (kind != null && (user == null || user.reserve(kind, nowNs).tryUse(nowNs))
                && (address == null || address.reserve(kind, nowNs).tryUse(nowNs))) {
            return;
        }
        if (mayRefuse && user != null) {
            user.check(nowNs);
        }
        if (mayRefuse && address != null) {
            address.check(nowNs);
        }
        use(user, address, 1, request == null ? 0 : request.getSerializedSize());
    }

    /// Remembers a connection that renews leases. Clearing the full set does little harm: a renewal
    /// whose token has expired adds its connection again, just before the login.
    private void noteRenewal(LimitedCall call) {
        if (call.method().equals(KEEP_ALIVE_METHOD)) {
            if (renewingPeers.size() >= MAX_RENEWING_PEERS) {
                renewingPeers.clear();
            }
            renewingPeers.add(call.peer());
        }
    }

    /// Counts a response.
    public void onResponse(LimitedCall call, long bytes) {
        LimitAllowance user = userAllowance(call);
        LimitAllowance address = addressAllowance(call.address());
        if ((user != null || address != null) && !isExempt(call) && reserveKind(call) == null) {
            use(user, address, 0, bytes);
        }
    }

    /// Whether the caller's byte limit is used up, so that the events of its stream must wait.
    public boolean isOutOfBytes(LimitedCall call) {
        LimitAllowance user = userAllowance(call);
        LimitAllowance address = addressAllowance(call.address());
        return (user != null && user.isOutOfBytes(clock.nowNs())
                || address != null && address.isOutOfBytes(clock.nowNs())) && !isExempt(call);
    }

    /// Admits the expensive password check of a call under `/kvd/`, according to the limit of the
    /// sender's address.
    ///
    /// @param peer host and port of the sender
    /// @return the action that refunds the attempt; to be run if the password is right
    /// @throws kv.api.KvException if the sender has sent too many wrong passwords
    public Runnable admitPassword(String peer) {
        LimitAllowance address = addressAllowance(TrafficSource.host(peer));
        if (address != null) {
            long nowNs = clock.nowNs();
            TokenBucket reserve = address.reserve(ReserveKind.Call.LOCAL_PASSWORD, nowNs);
            if (reserve.tryUse(nowNs)) {
                return () -> reserve.use(-1, clock.nowNs());
            }
            address.check(nowNs);
            address.consume(1, 0, nowNs);
        }
        return () -> { };
    }

    private void use(LimitAllowance user, LimitAllowance address, int requests, long bytes) {
        long nowNs = clock.nowNs();
        if (user != null) {
            user.consume(requests, bytes, nowNs);
        }
        if (address != null) {
            address.consume(requests, bytes, nowNs);
        }
    }

    private LimitAllowance userAllowance(LimitedCall call) {
        return users.isEmpty() ? null : users.get(call.user());
    }

    private LimitAllowance addressAllowance(String address) {
        return addresses.isEmpty() ? null
                : addresses.get(address.startsWith("[") ? host(address) : address);
    }

    /// The canonical form of an IPv6 address, cached so that it is parsed only for its first call.
    String host(String address) {
        String host = normalizedHosts.get(address);
        if (host == null) {
            if (normalizedHosts.size() >= MAX_CACHED_HOSTS) {
                normalizedHosts.clear();
            }
            host = LimitSubject.host(address);
            normalizedHosts.put(address, host);
        }
        return host;
    }

    /// The reserve for an alarm or login call. These must get through, but cost a log entry or a
    /// password hash. A health check needs both, and lease renewals need a new login from time to
    /// time.
    ///
    /// @return null for all other calls
    private ReserveKind reserveKind(LimitedCall call) {
        return switch (call.request()) {
            case AlarmRequest request -> ReserveKind.Call.ALARM;
            case AuthenticateRequest login -> new ReserveKind.Login(
                    accounts.get().account(login.getName()).isPresent() ? login.getName() : "",
                    renewingPeers.contains(call.peer()));
            case null, default -> null;
        };
    }

    /// Whether a call is never limited: a limit must not let leases expire, or make a member look
    /// dead.
    private boolean isExempt(LimitedCall call) {
        return switch (call.request()) {
            case StatusRequest request -> true;
            case MemberListRequest request -> true;
            case RangeRequest range ->
                    range.getKey().equals(HEALTH_KEY) && range.getRangeEnd().isEmpty();
            case null, default -> call.method().equals(KEEP_ALIVE_METHOD)
                    || call.method().startsWith("grpc.health.");
        };
    }
}
