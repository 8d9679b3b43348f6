/// Starts a server and stops it. This package depends on all others of the module.
///
/// Read [ServerLifecycle] first: one method has all steps of a start. [ServerAssembler] carries
/// them out for a member, [ProxyAssembler] for an HTTP proxy. [Assembly] collects the started parts
/// and stops them in [Assembly#STOP_ORDER], even after an incomplete start. [AssemblyPlan] logs
/// which plugins are in use. [StartFailure] converts exceptions into a message with advice.
///
/// The parts stop after `close()`, which `kv.daemon` calls at a signal, after a refused step, or
/// when the member fails. `PortAssembler` puts the client, peer and metrics ports together, and
/// those of the gRPC and HTTP proxies. Only a metrics port with `http://` is the metrics plugin's
/// own, on the JDK's HTTP server.
///
/// A start has these steps:
///
/// 1. Check the platform, as etcd does, with `ETCD_UNSUPPORTED_ARCH`.
/// 2. Read the configuration: flags, variables or a file become the records of `kv.member.config`
///    (`kv.server.flags`). `kv.daemon` opens the log.
/// 3. Identify the directory: empty, a member's or a proxy's. For a proxy, the HTTP proxy starts
///    instead.
/// 4. Open the listeners, before anything changes on disk (`kv.server.port`).
/// 5. Without a log, find the cluster (`kv.server.discovery`, `kv.member.cluster.bootstrap`).
/// 6. Run the [StartChecks], which `kvd check` runs too ([TakeoverDryRun]). Then open the member,
///    which checks the engine against the log, or loads a database of etcd.
/// 7. Claim the directory (`kv.member.storage`). This is the first step that changes existing
///    files, and it adds the guard against etcd.
/// 8. Serve peers and metrics (`kv.server.http`), and start the member, whose threads replay the
///    log and take part in an election. `start()` returns.
/// 9. Serve clients, when the cluster knows the member's URLs. `ready()` completes, and `kv.daemon`
///    tells systemd.
///
/// Not here: what a member does (`kv.member`), the process with its signals and exit codes
/// (`kv.daemon`, the [Host]), and any plugin.
package kv.server.assembly;
