/// The syntax of addresses, with the rules of Go. Start with [Url]; [HostPort] is an address
/// without a scheme, and [IpAddresses] tells addresses from names.
///
/// [FileThreads] is here because the resolver and most modules above it need it, and
/// [RefusalLog] because the ports of several modules do.
///
/// Nothing here looks up a name: that is in `kv.net.dns`.
///
/// Java's resolver, its HTTP clients and `URI.getHost` are banned: they cache for the whole JVM,
/// give one name for an address and refuse underscores. dnsjava encodes the messages, and is loaded
/// with the first question to a name server.
package kv.net;
