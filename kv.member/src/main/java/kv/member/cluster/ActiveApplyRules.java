package kv.member.cluster;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import kv.api.spi.storage.Table;
import kv.member.cluster.version.ApplyRules;
import kv.member.cluster.version.EntryFields;
import kv.member.cluster.version.EtcdVersions;
import kv.store.mvcc.WriteTxn;
import kv.store.rows.TableRows;
import kv.store.schema.ClusterRows;
import kv.store.schema.MetaRows;
import kv.transport.peer.PeerVersion;

/// The [ApplyRules] that are in effect, and the log index at which they were set. Both are rows of
/// the table `cluster`. Changed on `kvd-apply`; read by any thread.
///
/// The log does not say by which rules etcd has applied the entries before that index. So a leader
/// sends a snapshot in place of these entries.
public final class ActiveApplyRules {


    /// The rules as stored in the table `cluster`, which may be [ApplyRules#BY_VERSION].
    private volatile ApplyRules storedRules;
    private volatile ApplyRules inEffect;
    private volatile long setAtIndex;
    private volatile ApplyRules assumedRules = ApplyRules.CURRENT;
    /// Whether an entry that sets rules was applied since the stored rules were last read or the
    /// cluster version was last set.
    private boolean rulesEntryApplied;

    /// Loads the rules and their index from the table `cluster`, at a start or after a snapshot.
    ///
    /// @param version the cluster version; empty if there is none
    void read(TableRows stored, String version) {
        Optional<ApplyRules> row = stored
                .get(Table.CLUSTER, ClusterRows.key(ClusterRows.APPLY_RULES))
                .map(text -> ApplyRules.decode(new String(text, StandardCharsets.US_ASCII)));
        // At cluster version 3.4, only kvd at level 0 has stored no rules. Its entries must get the
        // same results when they are replayed.
        useRules(row.orElse(is34(version) ? ApplyRules.CURRENT : ApplyRules.BY_VERSION), version);
        // Earlier releases of kvd stored no index of the rules. Index 1 is enough to make a new
        // member get a snapshot.
        boolean afterEtcd = row.isPresent() || ClusterVersions.decided(version)
                .filter(decided -> decided.compareTo(EtcdVersions.NEWEST) < 0).isPresent();
        byte[] setAt =
                stored.get(Table.CLUSTER, ClusterRows.key(ClusterRows.RULES_INDEX)).orElse(null);
        setAtIndex = Math.max(MetaRows.number(setAt, 0), afterEtcd ? 1 : 0);
        rulesEntryApplied = false;
    }

    /// The rules by which the next entry is applied.
    ApplyRules inEffect() {
        return inEffect;
    }

    /// The index of the newest entry that another member might apply by different rules than this
    /// member did; 0 if there is none.
    public long setAtIndex() {
        return setAtIndex;
    }

    /// Sets the rules that a joining member assumes for the entries and snapshots of an etcd
    /// leader. The assumed rules are stored with the first cluster version after 3.4, or with a
    /// snapshot, unless the log has set rules by then. [ApplyRules#CURRENT] ends the assumption.
    public void assume(ApplyRules ofEtcd) {
        assumedRules = ofEtcd;
    }

    /// The rules to store with a snapshot from an etcd leader, which contains no rules itself.
    public ApplyRules forEtcdSnapshot() {
        return storedRules.equals(ApplyRules.BY_VERSION) ? assumedRules : storedRules;
    }

    /// Applies an entry that sets rules. An entry that repeats the previous rules changes nothing:
    /// each start proposes such an entry, and moving the index would force a snapshot on a member
    /// that is behind just then.
    void applyRules(ApplyRules agreed, String version, WriteTxn txn) {
        if (!rulesEntryApplied || !agreed.equals(storedRules)) {
            set(agreed, version, txn);
        }
        rulesEntryApplied = true;
    }

    private void set(ApplyRules agreed, String version, WriteTxn txn) {
        useRules(agreed, version);
        setAtIndex = txn.index();
        txn.putRow(Table.CLUSTER, ClusterRows.key(ClusterRows.APPLY_RULES), agreed.row());
        storeIndex(txn);
    }

    /// Applies an entry that sets the cluster version.
    void applyVersion(String version, WriteTxn txn) {
        rulesEntryApplied = false;
        boolean open = storedRules.equals(ApplyRules.BY_VERSION);
        if (open && is34(version)) {
            set(storedRules, version, txn); // a state without this row counts as level 0's
        } else if (open && !assumedRules.equals(ApplyRules.CURRENT) && isAfter34(version)) {
            set(assumedRules, version, txn);
        } else {
            useRules(storedRules, version);
            storeIndex(txn); // the former version may have been the only trace of etcd
        }
    }

    private void useRules(ApplyRules row, String version) {
        storedRules = row;
        inEffect = row.equals(ApplyRules.BY_VERSION) ? ApplyRules.forClusterVersion(version) : row;
    }

    private void storeIndex(WriteTxn txn) {
        if (setAtIndex > 0) {
            txn.putRow(Table.CLUSTER, ClusterRows.key(ClusterRows.RULES_INDEX),
                    MetaRows.number(setAtIndex));
        }
    }

    private static boolean is34(String version) {
        return ApplyRules.forClusterVersion(version).equals(ApplyRules.ETCD_34);
    }

    private static boolean isAfter34(String version) {
        return PeerVersion.parse(version).filter(one -> one.compareTo(EntryFields.ETCD_34) > 0)
                .isPresent();
    }
}
