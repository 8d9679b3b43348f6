/// The configuration of one member as immutable records. The rest of the server uses only these
/// records and never reads flags.
///
/// Read [ServerConfig], which contains the other records. A record is always complete and valid:
/// defaults are filled in, URLs are parsed, and names contain the unit. [RefusedStart] is the
/// exception for a configuration that cannot be used.
///
/// Not here: flags and environment variables. `kv.server.flags` reads them and creates these
/// records.
package kv.member.config;
