/// The member's use of authentication plugins.
///
/// [PluginCallerIdentifier] identifies callers by the tokens of plugins. [PluginCredentialChecker]
/// asks one plugin, within limits. [ValidTokenCache] remembers the verdicts, and
/// [TokenStreamMonitor] ends the streams of tokens that have ended. A member without such a plugin
/// creates none of them.
///
/// At most 1,024 calls with 16 MiB of requests wait for a plugin; more get `too many requests`. A
/// token that was used at this member in the last minute does not wait.
package kv.member.service.auth.plugin;
