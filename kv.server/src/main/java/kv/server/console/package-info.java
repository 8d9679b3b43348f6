/// How the console in a member reaches the cluster: see [ConsoleSession].
///
/// Not here: the console itself, which is a plugin.
package kv.server.console;
