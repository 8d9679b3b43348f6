/// The syntax of addresses, with the rules of Go. Start with [Url]; [HostPort] is an address
/// without a scheme, and [IpAddresses] tells addresses from names.
///
/// [FileThreads] is here because the resolver and most modules above it need it, and
/// [RefusalLog] because the ports of several modules do.
///
/// Nothing here looks up a name: that is in `kv.net.dns`.
package kv.net;
