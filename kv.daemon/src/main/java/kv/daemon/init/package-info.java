/// The command `kvd init`, which writes the certificates and configuration files of a secure
/// cluster. Only [ClusterCheck] and [Undo] contact members, and change nothing there.
///
/// One [ClusterDescription] has the members, users, shared settings and [IssuedCertificates]. Each
/// command of [InitCommand] changes it through [ClusterChanges]. [ClusterFolder] then writes what
/// [ClusterTemplates] generates from it, and prints the [Procedure] with its [WayBack]. The only
/// other state is the keys in the [AuthorityFolder], and the [LastChange].
package kv.daemon.init;
