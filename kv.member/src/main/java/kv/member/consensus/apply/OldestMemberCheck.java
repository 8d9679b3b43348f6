package kv.member.consensus.apply;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.AlarmType;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.spi.authentication.Identity;
import kv.member.cluster.Cluster;
import kv.member.cluster.ClusterVersions;
import kv.member.cluster.peer.MemberSurvey;
import kv.member.cluster.version.ApplyDeviation;
import kv.member.cluster.version.ApplyRules;
import kv.member.cluster.version.EntryFields;
import kv.member.cluster.version.EtcdVersions;
import kv.member.consensus.command.ProposalCheck;
import kv.member.consensus.command.V2Request;
import kv.store.auth.AuthEdits;
import kv.store.mvcc.ReadView;
import kv.transport.peer.PeerVersion;

/// Checks that the member with the oldest etcd version understands a proposal, by the table
/// [EntryFields]. That version counts as 3.4 until it is known. Any thread.
///
/// If an [ApplyDeviation] may make the apply loop skip a check, that check is made here before the
/// proposal. So clients of this member get the rules of 3.7 beside any version.
public final class OldestMemberCheck implements ProposalCheck {

    private static final String NEWEST_VERSION_TEXT = ClusterVersions.text(EtcdVersions.NEWEST);

    private final MemberSurvey survey;
    private final Cluster cluster;
    private final Alarms alarms;
    private final Supplier<ReadView> view;

    /// @param view provides the newest published state
    public OldestMemberCheck(
            MemberSurvey survey, Cluster cluster, Alarms alarms, Supplier<ReadView> view) {
        this.survey = survey;
        this.cluster = cluster;
        this.alarms = alarms;
        this.view = view;
    }

    @Override
    public void admit(InternalRaftRequest.Builder command) {
        if (command.hasTxn() && DeletedKeyReuse.isIn(command.getTxn())
                && !survey.programs().onlyKvd()) {
            throw new KvException(ErrorCode.DUPLICATE_KEY);
        }
        PeerVersion oldest = oldestVersion(command);
        boolean older = oldest.compareTo(EtcdVersions.NEWEST) < 0
                || !cluster.rules().deviations().isEmpty();
        if (command.hasTxn() && older) {
            checkTxn(command.getTxn(), CommandApplier.caller(command.getHeader()));
        } else if (command.hasAuthEnable() && !view.get().users().enabled()) {
            survey.programs().startRefusal(Set.of(ApplyDeviation.Feature.USERS), ApplyRules.CURRENT)
                    .ifPresent(reason -> {
                        throw new KvException(StatusCode.FAILED_PRECONDITION, "kvd: " + reason);
                    });
        } else if (command.hasAuthRoleGrantPermission() && older) {
            AuthEdits.requireValid(command.getAuthRoleGrantPermission());
        }
        for (EntryFields.Row row : EntryFields.misreadRows(command, oldest)) {
            switch (row.fallback()) {
                case ALSO_AS_V2 -> V2Request.addTo(command);
                case REFUSED -> throw refusal(row.errorSubject(), row.sinceVersion());
            }
        }
    }

    /// The oldest version that must understand a command. During a downgrade the cluster version is
    /// lower than the members' versions; the downgrade can be canceled as long as all members
    /// understand the command that cancels it.
    private PeerVersion oldestVersion(InternalRaftRequest.Builder command) {
        if (cluster.membership().version().equals(NEWEST_VERSION_TEXT)) {
            return EtcdVersions.NEWEST; // spares every write the parsing of the version
        }
        Optional<PeerVersion> running =
                command.hasDowngradeInfoSet() && cluster.downgrade().enabled()
                        ? survey.programs().lowestVersion() : Optional.empty();
        return running.or(survey::oldestVersion).orElse(EntryFields.ETCD_34);
    }

    @Override
    public void admitLearner() {
        if (!cluster.membership().learners().isEmpty()
                && survey.oldestVersion().orElse(EntryFields.ETCD_34).equals(EntryFields.ETCD_34)) {
            throw refusal("a second learner", new PeerVersion(3, 5));
        }
    }

    private KvException refusal(String what, PeerVersion since) {
        return survey.oldestVersion().map(oldest -> new KvException(StatusCode.FAILED_PRECONDITION,
                "kvd: " + what + " needs cluster version " + since + ", but the cluster has "
                        + oldest + "; replace or update the members that run etcd " + oldest
                        + ", and delete etcd-original in the data directories of kvd"))
                .orElseGet(() -> new KvException(StatusCode.UNAVAILABLE, "kvd: the cluster has no"
                        + " version yet, and etcd 3.4 would misread this request; start all"
                        + " members, or remove those that are missing"));
    }

    private void checkTxn(TxnRequest txn, Identity caller) {
        ReadView now = view.get();
        if (!isRefusedUnderAllRules(txn, caller, now)) {
            now.access(caller).txn(txn);
        }
        if (alarms.raised(AlarmType.NOSPACE) && !GrowthCost.putsDirectly(txn)
                && GrowthCost.of(txn) > 0) {
            throw new KvException(ErrorCode.NO_SPACE);
        }
        checkRevisions(txn.getSuccessList(), now);
        checkRevisions(txn.getFailureList(), now);
    }

    /// Whether the apply loop denies a transaction under the rules of every version. The refusal is
    /// then left to the apply loop, whose error makes the client retry if this member has missed a
    /// change of permissions.
    private static boolean isRefusedUnderAllRules(TxnRequest txn, Identity caller, ReadView now) {
        try {
            // Up to 3.6, the members that do not answer the client remove a transaction's ranges
            // before they check anything.
            ApplyRules.ETCD_34.adapt(now.access(caller)).txn(txn.toBuilder()
                    .clearSuccess().addAllSuccess(withoutRanges(txn.getSuccessList()))
                    .clearFailure().addAllFailure(withoutRanges(txn.getFailureList())).build());
            return false;
        } catch (KvException refusal) {
            return caller.authRevision() <= now.users().revision();
        }
    }

    private static List<RequestOp> withoutRanges(List<RequestOp> branch) {
        return branch.stream().filter(operation -> !operation.hasRequestRange()).toList();
    }

    /// Refuses a transaction branch with writes whose range reads a future or compacted revision.
    /// It would fail here, while etcd members apply its writes.
    private void checkRevisions(List<RequestOp> branch, ReadView now) {
        for (RequestOp operation : branch) {
            long revision = operation.getRequestRange().getRevision();
            boolean future = revision > now.revision();
            if ((future || revision != 0 && revision < now.compactRevision())
                    && !branch.stream().allMatch(RequestOp::hasRequestRange)
                    && !survey.programs().onlyKvd()) {
                throw new KvException(future ? ErrorCode.FUTURE_REVISION : ErrorCode.COMPACTED);
            }
        }
    }
}
