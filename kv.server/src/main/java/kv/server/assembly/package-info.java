/// Starts a server and stops it. This package depends on all others of the module.
///
/// Read [Startup] first: one method has all steps of a start. [ServerAssembler] carries them out
/// for a member, [ProxyAssembler] for an HTTP proxy. [Assembly] collects the started parts and
/// stops them in [Assembly#STOP_ORDER], even after an incomplete start. [AssemblyPlan] logs which
/// plugins are in use. [StartFailure] converts exceptions into a message with advice.
///
/// Not here: what a member does (`kv.member`), the process with its signals and exit codes
/// (`kv.daemon`, the [Host]), and any plugin.
package kv.server.assembly;
