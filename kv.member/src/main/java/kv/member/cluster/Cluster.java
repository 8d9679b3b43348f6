package kv.member.cluster;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import kv.api.KvException;
import kv.api.pb.membershippb.ClusterMemberAttrSetRequest;
import kv.api.spi.storage.Table;
import kv.member.cluster.version.ApplyDeviation;
import kv.member.cluster.version.ApplyRules;
import kv.member.log.Log;
import kv.raft.model.ConfChange;
import kv.store.mvcc.WriteTxn;
import kv.store.rows.TableRows;
import kv.store.schema.ClusterRows;
import kv.store.schema.MemberRow;
import kv.store.schema.MetaRows;
import kv.transport.peer.PeerVersion;

/// Owns the membership. Only applied entries change it, on `kvd-apply`; each change is written to
/// the tables `members`, `members_removed`, `cluster` and `meta` in the transaction of its entry.
/// Any thread may read [#membership()].
public final class Cluster {

    private static final Log LOG = Log.of(Cluster.class);
    /// The assumed storage version if the tables contain none.
    private static final String UNNAMED_STORAGE_VERSION = "3.5.0";
    private static final PeerVersion FIRST_NAMED_STORAGE = new PeerVersion(3, 6);

    private final LearnerLimit learners;
    private final ActiveApplyRules standing = new ActiveApplyRules();
    private volatile RefusedLearners refused;
    private volatile Membership membership;
    private volatile ClusterRows.Downgrade downgrade;
    private volatile String storageVersion;
    /// The list in the tables while it differs from the membership; otherwise null.
    private Membership misstored;
    private Consumer<Membership> listener = changed -> { };
    private LongConsumer lateLearners = id -> { };

    /// Reads the cluster from the tables.
    ///
    /// @param learners limits the learners that etcd members add
    /// @throws UnlistedMember if the tables contradict each other
    public Cluster(TableRows stored, LearnerLimit learners) {
        this.learners = learners;
        this.refused = new RefusedLearners(stored);
        this.membership = read(stored);
        this.downgrade = downgrade(stored);
        this.storageVersion = storageVersion(stored);
        standing.read(stored, membership.version());
    }

    /// Earlier releases of kvd stored etcd's member list as it came in a snapshot. Such a list is
    /// corrected here, and stored with the next entry about a member.
    private Membership read(TableRows stored) {
        Membership listed = MemberTables.listedMembers(stored);
        Membership members =
                MemberTables.configuration(stored).map(listed::reconciled).orElse(listed);
        misstored = members.members().equals(listed.members())
                && members.removed().equals(listed.removed()) ? null : listed;
        if (misstored != null) {
            LOG.warn("corrected the stored member list by Raft's configuration",
                    "stored", listed.configuration(), "configuration", members.configuration());
        }
        return members;
    }

    private static ClusterRows.Downgrade downgrade(TableRows stored) {
        return stored.get(Table.CLUSTER, ClusterRows.key(ClusterRows.DOWNGRADE))
                .map(ClusterRows.Downgrade::decode).filter(ClusterRows.Downgrade::enabled)
                .orElse(ClusterRows.Downgrade.NONE);
    }

    private static String storageVersion(TableRows stored) {
        return stored.get(Table.META, MetaRows.key(MetaRows.STORAGE_VERSION))
                .map(ClusterRows::version).orElse(UNNAMED_STORAGE_VERSION);
    }

    /// Reads the cluster again, after a snapshot has replaced the tables.
    public void reload(TableRows stored) {
        refused = new RefusedLearners(stored);
        membership = read(stored);
        downgrade = downgrade(stored);
        storageVersion = storageVersion(stored);
        standing.read(stored, membership.version());
        listener.accept(membership);
    }

    /// The membership after the newest applied entry. Any thread.
    public Membership membership() {
        return membership;
    }

    /// The members, and the newest learners that this member has refused but that others may have
    /// accepted. A new member is told this list, because it must find itself there. It does not
    /// start if the list contains more members than it knows. Any thread.
    public List<MemberRow> possibleMembers() {
        return Stream.concat(membership.members().stream(), refused.newest().stream()).toList();
    }

    /// The downgrade in progress, or [ClusterRows.Downgrade#NONE]. Any thread.
    public ClusterRows.Downgrade downgrade() {
        return downgrade;
    }

    /// The rules by which the next entry is applied. Any thread.
    public ApplyRules rules() {
        return standing.inEffect();
    }

    /// Where these rules come from. Any thread.
    public ActiveApplyRules standingRules() {
        return standing;
    }

    /// The storage version, such as `3.7.0`. Any thread.
    public String storageVersion() {
        return storageVersion;
    }

    /// Adds a callback for changes of members, which runs on kvd-apply. Must be called before any
    /// entry is applied.
    public void listen(Consumer<Membership> changed) {
        listener = listener.andThen(changed);
    }

    /// Sets the callback that is called when a refused learner turns out to be a member. It runs on
    /// kvd-apply. At this point, the log contains no change of the membership.
    public void onLateLearner(LongConsumer added) {
        lateLearners = added;
    }

    /// Applies a committed change of membership.
    ///
    /// @throws KvException if the change is invalid, with the same result on every member; then
    ///         nothing has changed
    public void apply(ConfChanges.Decoded decoded, WriteTxn txn) {
        if (decoded.change().steps().size() != 1) {
            return;
        }
        long id = decoded.change().steps().getFirst().nodeId();
        boolean neededPlugin = PeerUrls.needPlugin(membership);
        try {
            membership = MembershipChanges.apply(
                    refused.before(decoded, membership), decoded, learners);
        } catch (KvException refusal) {
            refused.refused(decoded, refusal, txn);
            throw refusal;
        }
        if (decoded.change().steps().getFirst().kind() == ConfChange.Kind.UPDATE
                && rules().has(ApplyDeviation.UPDATE_UNMARKS_LEARNER)) {
            membership = membership.withUnmarked(List.of(id));
        }
        if (neededPlugin && !PeerUrls.needPlugin(membership)) {
            // The member list now looks fit for etcd, and nothing tells what a new member will run.
            LOG.warn("the log still has peer URLs of a transport plugin, at which etcd panics; do"
                    + " not start etcd as a member of this cluster",
                    "next-step", "to use etcd, restore a snapshot as a new cluster");
        }
        refused.forget(id, txn);
        refused.membershipChanged();
        write(id, txn);
        writeConfState(txn);
        listener.accept(membership);
    }

    /// Applies the name and client URLs that a member has published. Ignored if it is no longer a
    /// member.
    public void apply(ClusterMemberAttrSetRequest request, WriteTxn txn) {
        long id = request.getMemberID();
        membership = MembershipChanges.apply(refused.before(request, membership), request);
        if (membership.find(id).isPresent()) {
            write(id, txn);
        }
        if (refused.forget(id, txn)) {
            writeConfState(txn);
            lateLearners.accept(id);
            listener.accept(membership);
        }
    }

    /// Writes the rows of a member that was added, changed or removed.
    private void write(long id, WriteTxn txn) {
        if (misstored != null) {
            replaceRows(misstored, txn);
            misstored = null;
        }
        MemberTables.unmarkedLearnersRow(membership)
                .ifPresent(row -> txn.putRow(row.table(), row.key(), row.value()));
        Optional<MemberRow> member = membership.find(id);
        if (member.isPresent()) {
            txn.putRow(Table.MEMBERS, MemberRow.key(id), member.get().encode());
        } else {
            txn.deleteRow(Table.MEMBERS, MemberRow.key(id));
            txn.putRow(Table.MEMBERS_REMOVED, MemberRow.key(id), MemberRow.removed());
        }
    }

    private void replaceRows(Membership stored, WriteTxn txn) {
        stored.members().stream().map(MemberRow::id).filter(id -> membership.find(id).isEmpty())
                .forEach(id -> txn.deleteRow(Table.MEMBERS, MemberRow.key(id)));
        stored.removed().stream().filter(id -> !membership.wasRemoved(id))
                .forEach(id -> txn.deleteRow(Table.MEMBERS_REMOVED, MemberRow.key(id)));
        membership.members().forEach(member ->
                txn.putRow(Table.MEMBERS, MemberRow.key(member.id()), member.encode()));
    }

    /// Applies a new cluster version.
    public void applyVersion(String version, WriteTxn txn) {
        membership = membership.withVersion(version);
        txn.putRow(Table.CLUSTER, ClusterRows.key(ClusterRows.CLUSTER_VERSION),
                ClusterRows.version(version));
        PeerVersion.parse(version).ifPresent(spoken -> storeInFormOf(spoken, txn));
        standing.applyVersion(version, txn);
    }

    /// Applies new rules. Unless they are those of 3.4, they outlast the cluster version.
    public void applyRules(ApplyRules agreed, WriteTxn txn) {
        standing.applyRules(agreed, membership.version(), txn);
    }

    /// Stores the storage version that etcd uses at this cluster version, so that an etcd of that
    /// version accepts a snapshot. Before 3.6, there is none.
    private void storeInFormOf(PeerVersion spoken, WriteTxn txn) {
        byte[] key = MetaRows.key(MetaRows.STORAGE_VERSION);
        if (spoken.compareTo(FIRST_NAMED_STORAGE) < 0) {
            storageVersion = UNNAMED_STORAGE_VERSION;
            txn.deleteRow(Table.META, key);
        } else {
            storageVersion = ClusterVersions.text(spoken);
            txn.putRow(Table.META, key, ClusterRows.version(storageVersion));
        }
    }

    /// Applies the start or the end of a downgrade.
    public void applyDowngrade(ClusterRows.Downgrade agreed, WriteTxn txn) {
        downgrade = agreed.enabled() ? agreed : ClusterRows.Downgrade.NONE;
        txn.putRow(Table.CLUSTER, ClusterRows.key(ClusterRows.DOWNGRADE), downgrade.encode());
    }

    private void writeConfState(WriteTxn txn) {
        txn.putRow(Table.META, MetaRows.key(MetaRows.CONF_STATE),
                ConfStates.row(membership.configuration()).encode());
    }
}
