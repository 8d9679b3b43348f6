/// Reports whom a member admits, so that tools can compare members.
///
/// - [TrustMonitor] has the calls and the metrics, and [PortTrust] describes one port.
/// - [RevocationHistory] notices revocations that disappear. [RevocationFile] keeps the history
///   across restarts.
package kv.server.trust;
