/// The member's use of authentication plugins.
///
/// [PluginCallers] identifies callers by the tokens of plugins. [PluginChecks] asks one plugin,
/// within limits. [ValidTokens] remembers the verdicts, and [OpenStreams] ends the streams of
/// tokens that have ended. A member without such a plugin creates none of them.
///
/// At most 1,024 calls with 16 MiB of requests wait for a plugin; more get `too many requests`. A
/// token that was used at this member in the last minute does not wait.
package kv.member.service.auth.plugin;
