package kv.member.cluster.peer;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.membershippb.ClusterVersionSetRequest;
import kv.member.cluster.Cluster;
import kv.member.cluster.ClusterVersions;
import kv.member.cluster.version.ReportedProgram;
import kv.member.cluster.version.ReportedPrograms;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.Proposer;
import kv.member.log.Log;
import kv.member.loop.Loop;
import kv.transport.peer.PeerVersion;

/// Asks the members for their programs every four seconds, and when it gains or loses the lead.
/// The leader then proposes the cluster version that [ClusterVersions] selects, and every member
/// updates the [ApplyRulesAgreement]. Runs on one thread; responses arrive on others.
public final class VersionMonitor implements Loop {

    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(4);
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final Log LOG = Log.of(VersionMonitor.class);

    private final MemberSurvey survey;
    private final ApplyRulesAgreement agreement;
    private final LongSupplier leadingTerm;
    private final Cluster cluster;
    private final Proposer proposer;
    private long term = -1;
    private long askedNs;
    private long nextNs;
    private volatile boolean replayed;

    /// @param leadingTerm returns the term in which this member leads and has applied an entry; 0
    ///     if there is none
    public VersionMonitor(MemberSurvey survey, ApplyRulesAgreement agreement,
            LongSupplier leadingTerm, Cluster cluster, Proposer proposer) {
        this.survey = survey;
        this.agreement = agreement;
        this.leadingTerm = leadingTerm;
        this.cluster = cluster;
        this.proposer = proposer;
    }

    @Override
    public int doWork(long nowNs) {
        long leading = leadingTerm.getAsLong();
        if (leading != term || nowNs - askedNs >= INTERVAL_NS) {
            askedNs = nowNs;
            survey.ask().thenAccept(programs -> decide(leading, programs));
        }
        term = leading;
        nextNs = leading == 0 ? nowNs + LOOK_NS : askedNs + INTERVAL_NS;
        return 0;
    }

    /// The time of the next turn. The loop runs more often while others lead, because it is not
    /// notified when this member becomes the leader.
    @Override
    public long nextDeadlineNs() {
        return nextNs;
    }

    /// What this member knows about the programs of the others.
    public MemberSurvey survey() {
        return survey;
    }

    /// The agreement on the rules of apply.
    public ApplyRulesAgreement agreement() {
        return agreement;
    }

    /// Must be called when the member has replayed its log. If it has no cluster version then, it
    /// also proposes one as a follower. Any thread.
    public void logReplayed() {
        replayed = true;
    }

    /// Whether a compaction should compute etcd's hash for other members. Not in the replay of the
    /// log, which would wait for it; nobody counts on hashes from before a start. Any thread.
    public boolean othersNeedHashes() {
        return replayed && survey.othersNeedHashes();
    }

    private void decide(long leading, ReportedPrograms programs) {
        agreement.update(programs);
        List<Optional<PeerVersion>> versions = cluster.membership().members().stream()
                .map(member -> Optional.ofNullable(programs.byMemberId().get(member.id()))
                        .map(ReportedProgram::version))
                .toList();
        if (leading != 0) {
            ClusterVersions.next(cluster.membership().version(), cluster.downgrade(), versions)
                    .ifPresent(version -> propose(leading, version));
        } else if (replayed) {
            ClusterVersions.missing(cluster.membership().version(), versions)
                    .ifPresent(version -> propose(0, version));
        }
    }

    /// Proposes a cluster version. A leader's proposal is valid only in its term, because a later
    /// leader has newer information.
    private void propose(long leading, String version) {
        LOG.info("updating cluster version", "from", cluster.membership().version(), "to", version);
        try {
            proposer.proposeAsLeader(leading, Runnable::run, InternalRaftRequest.newBuilder()
                    .setClusterVersionSet(ClusterVersionSetRequest.newBuilder().setVer(version)),
                    PendingProposal.Waiter.NONE);
        } catch (KvException busy) {
            LOG.warn("could not propose a cluster version", "reason", busy.getMessage());
        }
    }
}
