package kv.daemon.init;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.AuthStatusRequest;
import kv.api.pb.etcdserverpb.AuthUserListRequest;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.report.LimitsReport;
import kv.api.report.ReportJson;
import kv.api.report.TrustReport;
import kv.api.service.AuthService;
import kv.api.service.ClientCall;
import kv.api.service.ClusterService;
import kv.api.spi.client.ClientOptions;
import kv.api.spi.client.ClientProvider;
import kv.api.spi.client.ClientSession;
import kv.api.spi.client.ClientTls;
import kv.client.call.Caller;

/// Asks members for their state, with the certificate of root from the folder. Changes nothing.
record ClusterProbe(ClientProvider clients, Path root, int clientPort) {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /// What one member has answered. Parts are empty after a failure.
    ///
    /// @param trust also empty if the member's version lacks that call
    /// @param limits likewise
    /// @param access present only if the member is in contact with a quorum
    /// @param failure the error of the first call that has failed, or an empty text
    record Answer(MemberEntry member, Optional<MemberListResponse> list,
            Optional<TrustReport> trust, Optional<LimitsReport> limits, Optional<Access> access,
            String failure) {

        boolean hasAnswered() {
            return trust.isPresent() || list.isPresent();
        }

        boolean hasExpiredCertificate() {
            return failure.contains("expired since");
        }

        String describeSilence() {
            return member.name() + " does not answer: " + failure;
        }
    }

    /// Whether authentication is on, and the names of the cluster's users.
    record Access(boolean enabled, List<String> users) {
    }

    List<Answer> askAll(List<MemberEntry> members) {
        List<CompletableFuture<Answer>> answers = new ArrayList<>();
        for (MemberEntry member : members) {
            answers.add(
                    CompletableFuture.supplyAsync(() -> ask(member), Thread::startVirtualThread));
        }
        return answers.stream().map(CompletableFuture::join).toList();
    }

    ClientSession connect(List<String> urls) {
        return clients.connect(ClientOptions.to(urls).with(new ClientTls(
                Optional.of(root.resolve("admin/user.pem")),
                Optional.of(root.resolve("admin/user.key")),
                Optional.of(root.resolve("admin/ca.pem")), false)));
    }

    private Answer ask(MemberEntry member) {
        String url = member.url(clientPort);
        Optional<TrustReport> trust = Optional.empty();
        Optional<MemberListResponse> list = Optional.empty();
        try (ClientSession session = connect(List.of(url))) {
            var caller = new Caller(session.servicesOf(url), () -> ClientCall.within(TIMEOUT));
            trust = askReport(session, url, TrustReport.CALL, TrustReport.class);
            list = Optional.of(caller.ask(ClusterService.class, ClusterService::memberList,
                    MemberListRequest.getDefaultInstance()));
            list = Optional.of(caller.ask(ClusterService.class, ClusterService::memberList,
                    MemberListRequest.newBuilder().setLinearizable(true).build()));
            return new Answer(member, list, trust,
                    askReport(session, url, "limits", LimitsReport.class),
                    Optional.of(askAccess(caller)), "");
        } catch (KvException | IllegalArgumentException failure) {
            return new Answer(
                    member, list, trust, Optional.empty(), Optional.empty(), failure.getMessage());
        }
    }

    private static <T> Optional<T> askReport(
            ClientSession session, String url, String call, Class<T> type) {
        try {
            return Optional.of(ReportJson.read(session.post(url, "/kvd/" + call, "{}",
                    ClientCall.within(TIMEOUT)), type));
        } catch (KvException failure) {
            if (failure.status() == StatusCode.UNIMPLEMENTED) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    private static Access askAccess(Caller caller) {
        boolean enabled = caller.ask(AuthService.class, AuthService::authStatus,
                AuthStatusRequest.getDefaultInstance()).getEnabled();
        return new Access(enabled, caller.ask(AuthService.class, AuthService::userList,
                AuthUserListRequest.getDefaultInstance()).getUsersList());
    }
}
