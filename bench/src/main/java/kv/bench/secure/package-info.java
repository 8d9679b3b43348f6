/// Compares servers with TLS and users. Start at [SecureCommand].
///
/// [Users] turns authentication on and logs in, [Handshakes] opens connections, and [Lists] reads
/// large responses without keeping them.
package kv.bench.secure;
