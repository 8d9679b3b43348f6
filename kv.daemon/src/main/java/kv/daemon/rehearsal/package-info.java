/// The command `kvd rehearse`, which tries kvd on copies of etcd's files.
///
/// Read `Rehearsal` first: it imports with the code of a takeover, exports with the code of
/// `kvd migrate`, and replays with the code of a running member. `EtcdSnapshot` and `LogInterval`
/// check the inputs. `StateComparison` judges the results, and uses none of the store's logic.
///
/// The files have the ids and URLs of a production cluster, so no member is started: nothing opens
/// a socket, and no lease expires. The output is meant to be shared, so it has no keys, values or
/// names of users. That is why the message of an unexpected exception is not printed.
///
/// Not here: the checks of a member's flags, certificates and peers (`kvd check`).
package kv.daemon.rehearsal;
