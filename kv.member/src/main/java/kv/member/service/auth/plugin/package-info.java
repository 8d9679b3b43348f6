/// The member's use of authentication plugins.
///
/// [PluginCallers] identifies callers by the tokens of plugins. [PluginChecks] asks one plugin,
/// within limits. [ValidTokens] remembers the verdicts, and [OpenStreams] ends the streams of
/// tokens that have ended. A member without such a plugin creates none of them.
package kv.member.service.auth.plugin;
