/// Reports whom a member admits, so that tools can compare members.
///
/// - [TrustMonitor] has the calls and the metrics, and [PortTrust] describes one port.
/// - [RevocationHistory] keeps revocations in force that disappear from a list. [RevocationFile]
///   keeps the history across restarts.
package kv.server.trust;
