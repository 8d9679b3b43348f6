package kv.member.consensus.apply;

import kv.member.cluster.Cluster;
import kv.member.service.auth.token.Tokens;
import kv.store.mvcc.WriteTxn;

/// Everything that a committed command may change. Confined to `kvd-apply`. Users and roles are
/// part of the transaction. Tokens are not stored, but every member derives the same ones from the
/// log.
///
/// @param txn the transaction of the current entry, which contains all its changes
/// @param cluster members, versions and downgrades
/// @param alarms active alarms
/// @param tokens the tokens of logged-in users
record ReplicatedState(WriteTxn txn, Cluster cluster, Alarms alarms, Tokens tokens) {
}
