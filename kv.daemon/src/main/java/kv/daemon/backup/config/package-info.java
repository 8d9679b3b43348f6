/// Restores with a member's configuration file. [ConfigFileOption] fills the omitted flags from it,
/// and requires the members and the token of a new cluster.
///
/// Not here: the parser of the file (`kv.server.flags`), and the restore (`kv.daemon.backup`).
package kv.daemon.backup.config;
