package kv.server.assembly;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import kv.api.report.PeerUrlReport;
import kv.member.RunningMember;
import kv.member.call.local.LocalCall;
import kv.member.config.ClusterConfig;
import kv.member.log.Log;
import kv.store.schema.MemberRow;

/// Compares a member's `--initial-advertise-peer-urls` with the URLs that its cluster has stored.
/// They differ after a restore without that flag, or a move to another address. That refuses no
/// start: the stored URL may still lead here, and only a running cluster can change it. Any thread.
record PeerUrlCheck(ClusterConfig config, long memberId) {

    private static final Log LOG = Log.of(PeerUrlCheck.class);

    /// Reports a difference in the log, and to `kvsh status`.
    void watch(RunningMember member) {
        member.localCalls().add(
                LocalCall.forUsers("peer-urls", (request, user) -> compare(member.members())));
        // At once, because the difference may prevent a quorum; again when the log is replayed.
        PeerUrlReport atStart = compare(member.members());
        log(atStart);
        member.ready().thenRun(() -> Optional.of(compare(member.members()))
                .filter(now -> !now.equals(atStart)).ifPresent(this::log));
    }

    /// Reports a difference to `kvd check`.
    void check(List<MemberRow> members, CheckResults findings) {
        PeerUrlReport urls = compare(members);
        if (urls.differs()) {
            findings.warn("peers", urls.difference() + "; " + nextStep(urls));
        }
    }

    private PeerUrlReport compare(List<MemberRow> members) {
        return new PeerUrlReport(!config.peerUrlsGiven() ? List.of()
                : config.advertisePeer().stream().map(URI::toString).toList(),
                members.stream().filter(member -> member.id() == memberId)
                        .flatMap(member -> member.peerUrls().stream()).toList());
    }

    private void log(PeerUrlReport urls) {
        if (urls.differs()) {
            LOG.warn("other members may not reach this one",
                    "error", urls.difference(), "next-step", nextStep(urls));
        }
    }

    private String nextStep(PeerUrlReport urls) {
        return "correct the flag, or run this while the cluster has a quorum: kvsh "
                + urls.updateCommand(memberId);
    }
}
