/// Serves `/echo` on the client port.
///
/// Start with [EchoProvider], then [EchoHandler]. No package is exported: the server finds the
/// provider through the module's `provides` clause and uses the interfaces of `kv.api`.
package kv.plugin.sample.echo;
