package kv.server.join;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.Member;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.MemberPromoteRequest;
import kv.api.pb.etcdserverpb.MemberRemoveRequest;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.process.ProcessUser;
import kv.api.service.AuthService;
import kv.api.service.AwaitedReply;
import kv.api.service.CallContext;
import kv.api.service.ClientCall;
import kv.api.service.ClusterService;
import kv.api.service.MaintenanceService;
import kv.api.service.Reply;
import kv.api.spi.client.ClientOptions;
import kv.api.spi.client.ClientProvider;
import kv.api.spi.client.ClientSession;
import kv.api.text.PasswordWhitespace;
import kv.api.text.TextFileReader;
import kv.member.cluster.version.MemberRoom;
import kv.member.config.Discovery;
import kv.member.config.RefusedStart;
import kv.store.schema.MemberRow;
import kv.transport.tls.file.BadTlsFile;
import kv.transport.tls.file.Certificates;
import kv.transport.tls.file.TlsFile;

/// Calls the cluster as an etcd client. It uses one endpoint of `--join` until a call fails there,
/// and then the next. The password is sent only to these endpoints.
final class RemoteMemberApi implements MemberApi {

    private static final String CREDENTIALS_ADVICE = "give --join-user and --join-password-file, or"
            + " --join-cert and --join-key, of a user with the role root";
    private static final String CERTIFICATE_ADVICE =
            "correct --join or its certificates. " + Discovery.Join.INIT_ADVICE;

    private final Discovery.Join settings;
    private final Supplier<ClientProvider> clients;
    private final Duration timeout;
    private ClientSession session;
    private boolean closed;
    private int failureCount;
    /// Follows the advice if the last login is refused.
    private String loginHint = "";
    private String token = "";

    @FunctionalInterface
    private interface Method<S, Q, R extends MessageLite> {
        void call(S service, CallContext call, Q request, Reply<R> reply);
    }

    RemoteMemberApi(Discovery.Join settings, Supplier<ClientProvider> clients, Duration timeout) {
        this.settings = settings;
        this.clients = clients;
        this.timeout = timeout;
    }

    @Override
    public ClusterRoster list() {
        try {
            StatusResponse status = status();
            if (status.getVersion().startsWith("3.4.")) {
                throw switchEndpoint("it runs etcd 3.4, whose list of members may be stale",
                        "name a member with etcd 3.5 or later in --join, or use `member add`");
            }
            MemberListResponse list = ask(endpoint(), ClusterService.class,
                    ClusterService::memberList,
                    MemberListRequest.newBuilder().setLinearizable(true).build());
            return new ClusterRoster(list.getHeader().getClusterId(), status.getLeader(),
                    status.getRaftIndex(), list.getMembersList().stream().map(RemoteMemberApi::row)
                            .sorted(Comparator.comparing(MemberRow::id, Long::compareUnsigned))
                            .toList(),
                    new ClusterRoster.DiskUsage(status.getDbSizeInUse(), status.getDbSizeQuota()));
        } catch (KvException failure) {
            throw translateFailure("cannot list the members", failure);
        }
    }

    @Override
    public long clusterId() {
        try {
            return status().getHeader().getClusterId();
        } catch (KvException failure) {
            // A member with data outlives its certificate for joining, so it does not ask again.
            throw isAboutCertificate(failure) ? certificateRefusal(failure)
                    : translateFailure("cannot get the status", failure);
        }
    }

    private StatusResponse status() {
        logIn();
        return ask(endpoint(), MaintenanceService.class, MaintenanceService::status,
                StatusRequest.getDefaultInstance());
    }

    private static MemberRow row(Member member) {
        return new MemberRow(member.getID(), member.getPeerURLsList(), member.getIsLearner(),
                member.getName(), member.getClientURLsList());
    }

    @Override
    public void addLearner(List<String> peerUrls) {
        try {
            ask(endpoint(), ClusterService.class, ClusterService::memberAdd, MemberAddRequest
                    .newBuilder().addAllPeerURLs(peerUrls).setIsLearner(true).build());
        } catch (KvException failure) {
            throw translateFailure("cannot add this member", failure);
        }
    }

    @Override
    public void remove(long id) {
        try {
            ask(endpoint(), ClusterService.class, ClusterService::memberRemove,
                    MemberRemoveRequest.newBuilder().setID(id).build());
        } catch (KvException failure) {
            throw translateFailure("cannot remove the lost member", failure);
        }
    }

    @Override
    public void promote(long id, ClusterRoster roster) {
        try {
            promoteAt(endpoint(), id);
        } catch (KvException failure) {
            // No retry at the leader, which checks no room if it runs etcd.
            if (failure.getMessage().startsWith(MemberRoom.REFUSAL)) {
                throw new JoinObstacle(failure.getMessage().replaceFirst("\\. Next: .*", ""),
                        LearnerPromotion.ROOM_ADVICE);
            }
            if (hasCode(failure, ErrorCode.LEARNER_NOT_READY) || !tryPromoteAtLeader(id, roster)) {
                throw translateFailure("cannot promote this member", failure);
            }
        }
    }

    /// Retries a promotion directly at the leader, because with authentication on, older releases
    /// of etcd refuse a promotion that a follower forwards. The user has not chosen the leader's
    /// URL, so the token is sent there only over TLS.
    private boolean tryPromoteAtLeader(long id, ClusterRoster roster) {
        Optional<String> url = roster.find(roster.leaderId()).stream()
                .flatMap(leader -> leader.clientUrls().stream())
                .filter(advertised -> advertised.startsWith("https://")).findFirst();
        try {
            url.ifPresent(leader -> promoteAt(leader, id));
            return url.isPresent();
        } catch (KvException failure) {
            return false; // the first failure is reported, because the user chose its endpoint
        }
    }

    private void promoteAt(String url, long id) {
        ask(url, ClusterService.class, ClusterService::memberPromote,
                MemberPromoteRequest.newBuilder().setID(id).build());
    }

    private void logIn() {
        if (settings.user().isEmpty() || !token.isEmpty()) {
            return;
        }
        List<String> passwords = passwords();
        loginHint = PasswordWhitespace.loginHint(settings.user(), passwords.getFirst())
                .map(". "::concat).orElse("");
        logIn(passwords);
    }

    private void logIn(List<String> passwords) {
        try {
            token = ask(endpoint(), AuthService.class, AuthService::authenticate,
                    AuthenticateRequest.newBuilder().setName(settings.user())
                            .setPassword(passwords.getFirst()).build()).getToken();
        } catch (KvException failure) {
            if (hasCode(failure, ErrorCode.AUTH_FAILED) && passwords.size() > 1) {
                logIn(passwords.subList(1, passwords.size()));
            } else if (!hasCode(failure, ErrorCode.AUTH_NOT_ENABLED)) {
                throw failure;
            }
        }
    }

    /// The candidate passwords from `--join-password-file`. The exact bytes come first, because a
    /// byte order mark or a blank is part of a password that was set from the same file. Read for
    /// each login, so that a corrected file needs no restart.
    private List<String> passwords() {
        try {
            byte[] bytes = TextFileReader.readBytes(settings.passwordFile().orElseThrow());
            String text = TextFileReader.decode(bytes);
            if (TextFileReader.hasInvalidBytes(text)) {
                throw JoinCoordinator.refusal("the password is not in UTF-8",
                        "save --join-password-file as UTF-8");
            }
            ByteString exact = ByteString.copyFrom(bytes);
            return Stream.of(exact.isValidUtf8() ? exact.toStringUtf8() : text, text, text.strip())
                    .map(line -> line.replaceFirst("\\r?\\n\\z", "")).distinct().toList();
        } catch (IOException e) {
            throw JoinCoordinator.refusal("cannot read the password: " + e,
                    "make --join-password-file readable for user " + ProcessUser.describe());
        }
    }

    private <S, Q, R extends MessageLite> R ask(
            String url, Class<S> service, Method<S, Q, R> method, Q request) {
        var reply = new AwaitedReply<R>();
        ClientCall call = ClientCall.within(timeout);
        method.call(session().servicesOf(url).find(service).orElseThrow(),
                token.isEmpty() ? call : call.with(Map.of("token", token)), request, reply);
        return reply.await();
    }

    private RuntimeException translateFailure(String what, KvException failure) {
        String reason = what + ": " + withJoinFlags(failure.getMessage());
        if (reason.endsWith("no password user")) {
            return switchEndpoint(reason, CREDENTIALS_ADVICE);
        }
        if (isAboutCertificate(failure)) {
            return switchEndpoint(reason, CERTIFICATE_ADVICE);
        }
        if (hasCode(failure, ErrorCode.TOO_MANY_LEARNERS)) {
            return new JoinObstacle(reason, "wait for the member that joins; or promote or remove a"
                    + " learner, or raise --max-learners on all members");
        }
        if (hasCode(failure, ErrorCode.LEARNER_NOT_READY)) {
            return new JoinObstacle(reason, "check that this member keeps up with the writes");
        }
        if (hasCode(failure, ErrorCode.UNHEALTHY)) {
            return switchEndpoint(reason,
                    "start the voters that are down, or remove them if they are lost");
        }
        JoinObstacle obstacle = switchEndpoint(reason,
                "check --join and its certificates, and that more than half of the voters run; if"
                        + " they are permanently lost, see docs/recovery.md");
        // With a user, this error means that authentication was turned on during the round.
        boolean anonymous = hasCode(failure, ErrorCode.USER_EMPTY) && settings.user().isEmpty();
        if (hasCode(failure, ErrorCode.AUTH_FAILED)) {
            return JoinCoordinator.refusal(obstacle.getMessage(), CREDENTIALS_ADVICE + loginHint);
        }
        if (anonymous || hasCode(failure, ErrorCode.PERMISSION_DENIED)) {
            return JoinCoordinator.refusal(obstacle.getMessage(), CREDENTIALS_ADVICE);
        }
        return !hasCode(failure, ErrorCode.MEMBER_BAD_URLS) ? obstacle
                : JoinCoordinator.refusal(obstacle.getMessage(),
                        "correct --initial-advertise-peer-urls");
    }

    private static boolean isAboutCertificate(KvException failure) {
        return failure.code().isEmpty() && failure.getMessage().contains("certificate");
    }

    private static RefusedStart certificateRefusal(Exception failure) {
        return JoinCoordinator.refusal(withJoinFlags(failure.getMessage()), CERTIFICATE_ADVICE);
    }

    /// The client names its files by the flags of kvsh.
    private static String withJoinFlags(String error) {
        return error.replaceAll("(?<!\\S)--(cacert|cert|key)\\b", "--join-$1");
    }

    private static boolean hasCode(KvException failure, ErrorCode code) {
        return failure.code().equals(Optional.of(code));
    }

    /// Switches to the next endpoint after a failure. The new session also resets gRPC's long
    /// reconnect backoff.
    private JoinObstacle switchEndpoint(String reason, String nextStep) {
        final var obstacle = new JoinObstacle(endpoint() + ": " + reason, nextStep);
        disconnect();
        token = "";
        failureCount++;
        return obstacle;
    }

    private String endpoint() {
        return settings.endpoints().get(failureCount % settings.endpoints().size()).toString();
    }

    private synchronized ClientSession session() {
        if (closed) {
            throw new JoinObstacle("the member stops", "");
        }
        try {
            if (session == null) {
                settings.tls().certificate().ifPresent(this::refuseRetryIfExpired);
                session = clients.get()
                        .connect(ClientOptions.to(List.of(endpoint())).with(settings.tls()));
            }
            return session;
        } catch (IllegalArgumentException unusable) {
            throw certificateRefusal(unusable);
        }
    }

    /// Each new session would warn of an expired certificate. So once all endpoints have failed,
    /// the next attempt waits for a new file.
    private void refuseRetryIfExpired(Path certificate) {
        if (failureCount < settings.endpoints().size()) {
            return;
        }
        try {
            var file = new TlsFile("--cert", certificate);
            Instant expiry = Certificates.read(file).getFirst().getNotAfter().toInstant();
            if (expiry.isBefore(Instant.now())) {
                throw new KvException(StatusCode.UNAVAILABLE, "the certificate in " + file
                        + ", valid until " + expiry + ", has expired: renew it");
            }
        } catch (BadTlsFile unusable) {
            throw certificateRefusal(unusable);
        }
    }

    private synchronized void disconnect() {
        if (session != null) {
            session.close();
            session = null;
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        disconnect();
    }
}
