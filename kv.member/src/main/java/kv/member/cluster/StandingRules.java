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

/// The rules of apply that are in effect, and the index at which they were set. Both are rows of
/// the table `cluster`. Changed on `kvd-apply`; read by any thread.
///
/// The log does not say by which rules etcd has applied the entries before that index. So a leader
/// sends a snapshot in their place.
public final class StandingRules {


    /// The value of the row, which may be [ApplyRules#BY_VERSION].
    private volatile ApplyRules given;
    private volatile ApplyRules inEffect;
    private volatile long index;
    private volatile ApplyRules assumed = ApplyRules.CURRENT;
    /// Whether an entry with rules was applied since the rows were read or the version was set.
    private boolean logged;

    /// Reads the rows, at a start or after a snapshot.
    ///
    /// @param version the cluster version; empty if there is none
    void read(TableRows stored, String version) {
        Optional<ApplyRules> row = stored
                .get(Table.CLUSTER, ClusterRows.key(ClusterRows.APPLY_RULES))
                .map(text -> ApplyRules.decode(new String(text, StandardCharsets.US_ASCII)));
        // At 3.4 only kvd at level 0 has stored none. Its entries must get the same results again.
        follow(row.orElse(is34(version) ? ApplyRules.CURRENT : ApplyRules.BY_VERSION), version);
        // Earlier releases stored no index. Entry 1 is enough for a new member to get a snapshot.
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

    /// The newest entry that another member might apply by other rules than this one has; 0 if
    /// there is none.
    public long index() {
        return index;
    }

    /// Sets the rules that a joining member assumes for what an etcd leader sends it. They are
    /// stored with the first cluster version after 3.4, or with a snapshot, unless the log has set
    /// rules by then. [ApplyRules#CURRENT] ends the assumption.
    public void assume(ApplyRules ofEtcd) {
        assumed = ofEtcd;
    }

    /// The rules for a snapshot of etcd, which contains none.
    public ApplyRules forEtcd() {
        return given.equals(ApplyRules.BY_VERSION) ? assumed : given;
    }

    /// Applies an entry that sets rules. One that repeats the last changes nothing: each start
    /// proposes one, and a member that is behind just then would need a snapshot.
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
            set(given, version, txn); // without the row, the state would be taken for level 0's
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
