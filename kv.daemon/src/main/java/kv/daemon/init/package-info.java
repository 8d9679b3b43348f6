/// The command `kvd init`, which writes the certificates and configuration files of a secure
/// cluster. It only writes files, and never contacts a member.
///
/// One [ClusterDescription] has the members, users, shared settings and [IssuedCertificates]. Each
/// command of [InitCommand] changes it through [ClusterChanges]. [ClusterFolder] then writes what
/// [ClusterTemplates] generates from it, and prints the [OperatorSteps]. The only other state is
/// the keys in the [AuthorityFolder].
package kv.daemon.init;
