/// Tests of the linked image. They start its programs and use them over the network and the command
/// line, without classes of kvd.
///
/// [kv.harness] starts members, clusters and commands. Further helper classes are in packages of
/// their own: [kv.integration.program] has the surroundings of the servers and follows pages of the
/// manual, [kv.integration.wire] sends requests and checks responses, and [kv.integration.screen]
/// controls a browser and a terminal.
///
/// The main tests, and what they show:
///
/// - `FaultsIT`: three members stay linearizable, and watchers get every event once and in order,
///   through `kill -9`, SIGSTOP, partitions, slow syncs and a full disk.
/// - `SickPartsIT`: slow, hanging and full disks, broken links and careless clients cost the
///   clients of healthy members little, and no more than on etcd 3.7.
/// - `LeaderKillsIT`: through kills of the leader, no put is lost or applied twice, and none fails
///   at another member. No lock or election has two holders, although clients give up and retry.
/// - `TimelineDrillIT`: `kvsh events` reports each injected fault once, in order, and nothing else.
/// - `KubernetesIT`: kube-apiserver serves lists and watches from its cache, also after a failover.
/// - `DrillIT`: a cluster with a past under etcd moves to kvd and back under load, and all members
///   agree after each step.
/// - `JoinDrillIT`: members join and replace themselves with the same checks, with users and TLS,
///   through `kill -9` at each step, two lost disks at once, and a disk that comes back.
/// - `UpgradeIT`: three members of the image in `-Dkvd.released=PATH` are upgraded one after the
///   other, with the same checks.
/// - `MixedClusterIT`, `SnapshotIT`: a kvd member joins, follows and leads etcd members, and each
///   program restores the other's snapshots.
/// - `RestoredClusterIT`: the keys of a restored snapshot reach members that join later.
/// - `DisasterIT`: after all disks are lost under load, the backup in S3 has every write that is
///   older than five seconds, and the HashKV that etcd computes from it.
/// - `LostDisksIT`: the manual's commands and the chart both mend that disaster, with TLS, users
///   and encryption.
/// - `SpaceBoundsIT`: the files stay within the manual's bounds for drawn kinds of data.
/// - `AllLimitsIT`: a member survives its limits of data, clients and requests at once.
/// - `TwoTenantsIT`: a tenant is served while another reaches each of its limits.
/// - `MemoryIT`: no request and no replay ends a full member, or takes more than nine tenths of its
///   memory.
/// - `PeerPortIT`: invalid requests at the peer port are refused and counted, and change no data.
/// - `BlockedFilesIT`: a member serves while its log, audit, traces and certificate files hang.
/// - `AccessIT`, `EntrancesIT`: each kind of caller gets the recorded verdicts of etcd 3.7.1, at
///   every protocol and proxy.
/// - `ServicesDifferentialIT`: random calls of all services get the same responses from kvd and
///   etcd 3.7.
/// - `EtcdctlOutputsIT`, `TroubleIT`: kvsh has the outputs and exit codes of etcdctl 3.7.1, also
///   when things go wrong.
/// - `ConsoleIT`, `ConsoleGuardsIT`: each page works in the `chromium` on the `PATH`, fits a phone
///   and asks no other host; logins, rights and masks hold.
package kv.integration;
