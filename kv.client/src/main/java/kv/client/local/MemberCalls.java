package kv.client.local;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.Member;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.report.MemberListReport;
import kv.api.report.ReportJson;
import kv.api.service.ClientCall;
import kv.api.service.ClusterService;
import kv.api.spi.client.ClientSession;
import kv.client.call.Caller;
import kv.net.WaitingThreads;

/// Makes one of kvd's own calls at all members at once. It needs no quorum, and a hung member is
/// awaited only briefly after the first answer. The caller blocks. Thread-safe.
///
/// @param session connects to the members
/// @param endpoints the endpoints that the user has named; they are tried for a member whose
///     advertised URLs cannot be reached from here
/// @param context creates the context of a call, with the user's token or [#passwordMetadata]
/// @param logsInAgain whether the caller repeats a call with a new token. If so, the call is
///     refused if any member does not know the token, as after its restart
/// @param timeout the timeout for listing the members, and again for their answers
/// @param stragglerTimeout how long the other members are awaited after the first answer
public record MemberCalls(ClientSession session, List<String> endpoints,
        Supplier<ClientCall> context, boolean logsInAgain, Duration timeout,
        Duration stragglerTimeout) {

    /// The default timeout. A first call also loads classes and connects, which is slow on a busy
    /// machine.
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);
    /// The default for `stragglerTimeout`.
    public static final Duration STRAGGLER_TIMEOUT = Duration.ofSeconds(2);
    /// The request of a call that takes no parameters.
    public static final Object NO_REQUEST = Map.of();

    private static final Set<ErrorCode> AUTH_ERRORS = Set.of(ErrorCode.USER_EMPTY,
            ErrorCode.INVALID_AUTH_TOKEN, ErrorCode.AUTH_OLD_REVISION, ErrorCode.AUTH_FAILED,
            ErrorCode.PERMISSION_DENIED, ErrorCode.USER_NOT_FOUND);

    /// Creates an instance for a caller that cannot log in again by itself.
    public MemberCalls(
            ClientSession session, List<String> endpoints, Supplier<ClientCall> context) {
        this(session, endpoints, context, false, DEFAULT_TIMEOUT, STRAGGLER_TIMEOUT);
    }

    /// The metadata with which each member checks a password itself, for when there is no quorum
    /// for a login.
    public static Map<String, String> passwordMetadata(String user, String password) {
        return Map.of("authorization", "Basic " + Base64.getEncoder().encodeToString(
                (user + ":" + password).getBytes(StandardCharsets.UTF_8)));
    }

    /// Calls etcd's services as the same user, for an answer that is not worth a long wait.
    public Caller briefCaller() {
        return new Caller(session.services(),
                () -> ClientCall.within(stragglerTimeout).with(context.get().metadata()));
    }

    /// Asks all members.
    ///
    /// @param name the path after `/kvd/`
    /// @param request a record of [kv.api.report], or [#NO_REQUEST]
    /// @param type the record of a member's answer
    /// @param convert is given a member's name and its answer. If it throws, the member counts as
    ///     not having answered
    /// @throws KvException if the members cannot be listed, or if none answers and one refuses the
    ///     caller or the request
    public <R, T> MemberAnswers<T> askAll(
            String name, Object request, Class<R> type, BiFunction<String, R, T> convert) {
        return ask(unused -> true, name, request,
                (member, json) -> convert.apply(member, ReportJson.read(json, type)));
    }

    /// Like [#askAll] without a request, but asks only the members with certain ids.
    public <R, T> MemberAnswers<T> askSome(
            LongPredicate ids, String name, Class<R> type, BiFunction<String, R, T> convert) {
        return ask(ids, name, NO_REQUEST,
                (member, json) -> convert.apply(member, ReportJson.read(json, type)));
    }

    private <T> MemberAnswers<T> ask(LongPredicate ids, String name, Object request,
            BiFunction<String, String, T> parse) {
        ClientCall call = context.get();
        List<Member> members = members(call).stream().filter(member -> ids.test(member.getID()))
                .sorted(Comparator.comparing(MemberCalls::name)).toList();
        List<CompletableFuture<T>> asked = members.stream().map(member ->
                start(() -> parse.apply(name(member), ask(member, name, request, call)))).toList();
        asked.forEach(one -> one.whenComplete((result, failure) -> {
            if (failure == null || refusal(failure).status() != StatusCode.UNAVAILABLE) {
                asked.forEach(other ->
                        other.orTimeout(stragglerTimeout.toMillis(), TimeUnit.MILLISECONDS));
            }
        }));
        List<MemberAnswer<T>> answers = new ArrayList<>();
        List<KvException> refusals = new ArrayList<>();
        for (Member member : members) {
            answers.add(asked.get(answers.size()).handle((value, failure) -> {
                Optional<KvException> refusal =
                        Optional.ofNullable(failure).map(MemberCalls::refusal);
                refusal.filter(MemberCalls::isCallersFault).ifPresent(refusals::add);
                return new MemberAnswer<>(member.getID(), name(member), Optional.ofNullable(value),
                        refusal.map(MemberCalls::reason));
            }).join());
        }
        if (logsInAgain && refusals.stream().anyMatch(MemberCalls::isUnknownToken)) {
            throw new KvException(ErrorCode.INVALID_AUTH_TOKEN);
        }
        var all = new MemberAnswers<>(List.copyOf(answers));
        if (all.values().isEmpty() && !refusals.isEmpty()) {
            throw refusals.getFirst();
        }
        return all;
    }

    /// Lists the members. With a password, it uses kvd's HTTP call: etcd lists its members only
    /// through gRPC, which takes no password.
    private List<Member> members(ClientCall call) {
        Supplier<ClientCall> limited = () -> ClientCall.within(timeout).with(call.metadata());
        if (call.metadata("authorization").isEmpty() || endpoints.isEmpty()) {
            return new Caller(session.services(), limited).ask(ClusterService.class,
                    ClusterService::memberList, MemberListRequest.getDefaultInstance())
                    .getMembersList();
        }
        var first = new CompletableFuture<List<Member>>();
        var left = new AtomicInteger(endpoints.size());
        endpoints.forEach(endpoint -> start(() -> members(endpoint, limited.get()))
                .whenComplete((members, failure) -> {
                    if (failure == null) {
                        first.complete(members);
                    } else if (left.decrementAndGet() == 0 || isCallersFault(refusal(failure))) {
                        first.completeExceptionally(failure);
                    }
                }));
        Optional<KvException> refusal = first.handle(
                (result, failure) -> Optional.ofNullable(failure).map(MemberCalls::refusal)).join();
        if (refusal.isPresent()) {
            throw refusal.get();
        }
        return first.join();
    }

    private List<Member> members(String endpoint, ClientCall call) {
        String json = session.post(endpoint, "/kvd/members", "{}", call);
        return ReportJson.read(json, MemberListReport.class).members().stream()
                .map(entry -> Member.newBuilder().setID(Long.parseUnsignedLong(entry.id(), 16))
                        .setName(entry.name()).addAllClientURLs(entry.clientUrls()).build())
                .toList();
    }

    /// Tries the URLs of a member, and then the endpoints, until the timeout.
    private String ask(Member member, String name, Object request, ClientCall call) {
        if (member.getClientURLsCount() == 0) {
            throw new KvException(StatusCode.UNAVAILABLE, "it has not started yet");
        }
        List<String> urls = new ArrayList<>(member.getClientURLsList());
        endpoints.stream().filter(endpoint -> !urls.contains(endpoint)).forEach(urls::add);
        String path = "/kvd/" + name + "?member=" + Long.toHexString(member.getID());
        ClientCall limited = ClientCall.within(timeout).with(call.metadata());
        KvException first = null;
        for (String url : urls) {
            try {
                return session.post(url, path, ReportJson.text(request), limited);
            } catch (KvException refusal) {
                first = first == null || isCallersFault(refusal) ? refusal : first;
                if (isCallersFault(refusal) || limited.deadlineNs() - System.nanoTime() <= 0) {
                    break;
                }
            }
        }
        throw first;
    }

    private static <T> CompletableFuture<T> start(Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, WaitingThreads::start);
    }

    private static KvException refusal(Throwable failure) {
        if (failure instanceof TimeoutException) {
            return new KvException(StatusCode.UNAVAILABLE, "no response in time");
        }
        return failure.getCause() instanceof KvException refusal ? refusal
                : new KvException(StatusCode.UNKNOWN, "its answer cannot be read");
    }

    private static boolean isCallersFault(KvException refusal) {
        return refusal.status() == StatusCode.INVALID_ARGUMENT
                || refusal.code().filter(AUTH_ERRORS::contains).isPresent();
    }

    private static boolean isUnknownToken(KvException refusal) {
        return refusal.code().equals(Optional.of(ErrorCode.INVALID_AUTH_TOKEN));
    }

    private static String reason(KvException refusal) {
        if (isUnknownToken(refusal)) {
            return "it does not know your login; log in again";
        }
        return refusal.status() == StatusCode.UNIMPLEMENTED
                ? MissingAnswer.UNSUPPORTED
                : refusal.getMessage().replaceFirst("/kvd/\\S*: ", ": ")
                        .replaceFirst(": .*Connection refused.*", ": connection refused");
    }

    private static String name(Member member) {
        return member.getName().isEmpty() ? Long.toHexString(member.getID()) : member.getName();
    }
}
