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
public final class StandingRules {


    /// The rules as stored in the table `cluster`, which may be [ApplyRules#BY_VERSION].
    private volatile ApplyRules given;
    private volatile ApplyRules inEffect;
    private volatile long index;
    private volatile ApplyRules assumed = ApplyRules.CURRENT;
    /// Whether an entry that sets rules was applied since the stored rules were last read or the
    /// cluster version was last set.
    private boolean logged;

    /// Loads the rules and their index from the table `cluster`, at a start or after a snapshot.
    ///
    /// @param version the cluster version; empty if there is none
    void read(TableRows stored, String version) {
        Optional<ApplyRules> row = stored
                .get(Table.CLUSTER, ClusterRows.key(ClusterRows.APPLY_RULES))
                .map(text -> ApplyRules.decode(new String(text, StandardCharsets.US_ASCII)));
        // At cluster version 3.4, only kvd at level 0 has stored no rules. Its entries must get the
        // same results when they are replayed.
        follow(row.orElse(is34(version) ? ApplyRules.CURRENT : ApplyRules.BY_VERSION), version);
        // Earlier releases of kvd stored no index of the rules. Index 1 is enough to make a new
        // member get a snapshot.
        boolean afterEtcd = row.isPresent() || ClusterVersions.decided(version)
                .filter(decided -> decided.compareTo(EtcdVersions.NEWEST) < 0).isPresent();
        byte[] setAt =
                stored.get(Table.CLUSTER, ClusterRows.key(ClusterRows.RULES_INDEX)).orElse(null);
        index = Math.max(MetaRows.number(setAt, 0), afterEtcd ? 1 : 0);
        logged = false;
    }

    /// The rules by which the next entry is applied.
    ApplyRules inEffect() {
        return inEffect;
    }

    /// The index of the newest entry that another member might apply by different rules than this
    /// member did; 0 if there is none.
    public long index() {
        return index;
    }

    /// Sets the rules that a joining member assumes for the entries and snapshots of an etcd
    /// leader. The assumed rules are stored with the first cluster version after 3.4, or with a
    /// snapshot, unless the log has set rules by then. [ApplyRules#CURRENT] ends the assumption.
    public void assume(ApplyRules ofEtcd) {
        assumed = ofEtcd;
    }

    /// The rules to store with a snapshot from an etcd leader, which contains no rules itself.
    public ApplyRules forEtcd() {
        return given.equals(ApplyRules.BY_VERSION) ? assumed : given;
    }

    /// Applies an entry that sets rules. An entry that repeats the previous rules changes nothing:
    /// each start proposes such an entry, and moving the index would force a snapshot on a member
    /// that is behind just then.
    void applyRules(ApplyRules agreed, String version, WriteTxn txn) {
        if (!logged || !agreed.equals(given)) {
            set(agreed, version, txn);
        }
        logged = true;
    }

    private void set(ApplyRules agreed, String version, WriteTxn txn) {
        follow(agreed, version);
        index = txn.index();
        txn.putRow(Table.CLUSTER, ClusterRows.key(ClusterRows.APPLY_RULES), agreed.row());
        storeIndex(txn);
    }

    /// Applies an entry that sets the cluster version.
    void applyVersion(String version, WriteTxn txn) {
        logged = false;
        boolean open = given.equals(ApplyRules.BY_VERSION);
        if (open && is34(version)) {
            set(given, version, txn); // a state without this row counts as level 0's
        } else if (open && !assumed.equals(ApplyRules.CURRENT) && after34(version)) {
            set(assumed, version, txn);
        } else {
            follow(given, version);
            storeIndex(txn); // the former version may have been the only trace of etcd
        }
    }

    private void follow(ApplyRules row, String version) {
        given = row;
        inEffect = row.equals(ApplyRules.BY_VERSION) ? ApplyRules.at(version) : row;
    }

    private void storeIndex(WriteTxn txn) {
        if (index > 0) {
            txn.putRow(Table.CLUSTER, ClusterRows.key(ClusterRows.RULES_INDEX),
                    MetaRows.number(index));
        }
    }

    private static boolean is34(String version) {
        return ApplyRules.at(version).equals(ApplyRules.ETCD_34);
    }

    private static boolean after34(String version) {
        return PeerVersion.parse(version).filter(one -> one.compareTo(EntryFields.ETCD_34) > 0)
                .isPresent();
    }
}
