package kv.client.advice;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.KvException;
import kv.api.report.ClientTlsReport;
import kv.api.report.PeerUrlReport;
import kv.api.report.ShortagesReport;
import kv.api.report.TrustReport;
import kv.client.cluster.ClusterView;
import kv.client.cluster.MemberView;
import kv.client.cluster.Verdict;
import kv.client.events.ConnectionFaults;
import kv.client.local.MemberAnswer;
import kv.client.local.MemberCalls;
import kv.client.safety.DataSafety;
import kv.client.safety.WrongClusterCheck;
import kv.net.WaitingThreads;

/// What members of kvd report about themselves. Immutable.
///
/// @param safety the backup, and damage
/// @param faults joins of the wrong cluster, and connections between members that fail
/// @param peerUrls the reports of the members that have answered, by their ids
/// @param clientTls likewise; empty unless the caller has the rights of root
/// @param trust likewise, and also only for root
/// @param shortages likewise, and also only for root
public record MemberFindings(DataSafety safety, List<Verdict> faults,
        Map<Long, PeerUrlReport> peerUrls, Map<Long, ClientTlsReport> clientTls,
        Map<Long, TrustReport> trust, Map<Long, ShortagesReport> shortages) {

    /// The result if no member reports anything.
    public static final MemberFindings UNKNOWN = of(DataSafety.UNKNOWN);

    /// The result if the members report only on the backup and on damage.
    public static MemberFindings of(DataSafety safety) {
        return new MemberFindings(safety, List.of(), Map.of(), Map.of(), Map.of(), Map.of());
    }

    /// Asks the members that have just returned their status. The caller blocks.
    public static MemberFindings read(MemberCalls calls, ClusterView view) {
        if (view.silence().isPresent()) {
            return UNKNOWN;
        }
        var joins = start(() -> WrongClusterCheck.read(calls, view), List.<Verdict>of());
        var connections = start(() -> ConnectionFaults.read(calls, view), List.<Verdict>of());
        var peerUrls = start(() -> reports(calls, view, "peer-urls", PeerUrlReport.class),
                UNKNOWN.peerUrls);
        var clientTls = start(() -> reports(calls, view, "client-tls", ClientTlsReport.class),
                UNKNOWN.clientTls);
        var trust = start(() -> reports(calls, view, TrustReport.CALL, TrustReport.class),
                UNKNOWN.trust);
        var shortages = start(
                () -> reports(calls, view, ShortagesReport.CALL, ShortagesReport.class),
                UNKNOWN.shortages);
        return new MemberFindings(DataSafety.read(calls, view),
                Stream.concat(joins.join().stream(), connections.join().stream()).toList(),
                peerUrls.join(), clientTls.join(), trust.join(), shortages.join());
    }

    private static <T> CompletableFuture<T> start(Supplier<T> question, T ifRefused) {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return question.get();
            } catch (KvException e) {
                return ifRefused;
            }
        }, WaitingThreads::start);
    }

    private static <R> Map<Long, R> reports(
            MemberCalls calls, ClusterView view, String name, Class<R> type) {
        return calls.askSome(id -> view.member(id).flatMap(MemberView::status).isPresent(),
                        name, type, (unused, report) -> report)
                .all().stream().filter(answer -> answer.value().isPresent()).collect(
                        Collectors.toMap(MemberAnswer::id, answer -> answer.value().orElseThrow()));
    }
}
