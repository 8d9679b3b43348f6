/// Starts a server and stops it. This package depends on all others of the module.
///
/// Read [Startup] first: one method has all steps of a start. [ServerAssembler] carries them out
/// for a member, [ProxyAssembler] for an HTTP proxy. [Assembly] collects the started parts and
/// stops them in [Assembly#STOP_ORDER], even after an incomplete start. [AssemblyPlan] logs which
/// plugins are in use. [StartFailure] converts exceptions into a message with advice.
///
/// `Assembly` stops what has been started in one fixed order: after `close()`, which `kv.daemon`
/// calls at a signal, after a refused step, or when the member fails. `PortAssembler` puts the
/// client, peer and metrics ports together, and those of the gRPC and HTTP proxies. Only a metrics
/// port with `http://` is the metrics plugin's own, on the JDK's HTTP server.
///
/// Not here: what a member does (`kv.member`), the process with its signals and exit codes
/// (`kv.daemon`, the [Host]), and any plugin.
package kv.server.assembly;
