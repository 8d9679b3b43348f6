/// The command `kvd init`, which writes the certificates and configuration files of a secure
/// cluster. It only writes files, and never contacts a member.
///
/// Read [InitCommand] first. [ClusterFolder] has the layout of the files, [ClusterSettings] what
/// later commands must know of the first, and [ClusterTexts] all that is no certificate.
package kv.daemon.init;
