/// The command `kvd init`, which writes the certificates and configuration files of a secure
/// cluster. It only writes files, and never contacts a member.
///
/// Read [InitCommand] first. [ClusterFolder] has the layout of the files, [ClusterSettings] the
/// settings that are saved for later subcommands, and [ClusterTemplates] the configuration files,
/// scripts and instructions.
package kv.daemon.init;
