/// The program `kvd` with all its commands and flags as one picocli model, for completions and the
/// man page. The server itself reads its flags with `kv.server.flags`, which starts faster.
package kv.daemon.manual;
