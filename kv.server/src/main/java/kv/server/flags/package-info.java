/// Reads etcd's flags, `ETCD_*` environment variables and configuration files, with etcd's defaults
/// and error messages.
///
/// Read [Flags], the entry point, and [kv.server.flags.table.FlagTable], which defines every flag
/// in one row. [CommandLineReader] (with picocli), [EnvironmentReader] and [FileReader] produce the
/// same [FlagValues].
///
/// Two classes check the flags: [kv.server.flags.table.FlagType] each value, and [FlagRules] the
/// rules between several flags. Then [ConfigBuilder] creates the records of `kv.member.config`.
///
/// Not here: the files that flags name, such as certificates.
package kv.server.flags;
