/// The commands' connection to a cluster. It opens with the first call and runs one call at a time,
/// which Ctrl-C cancels.
///
/// Read [Connection], then [CommandFailure] and [ExitCode], which determine how a failed command
/// ends. [Interrupt] and [SignalShutdown] handle signals, and [OutageRetry] the loss of a server.
///
/// Not here: the protocol, which is a plugin (`kv.api.spi.client`).
package kv.shell.session;
