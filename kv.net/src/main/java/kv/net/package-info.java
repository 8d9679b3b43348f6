/// The syntax of addresses, with the rules of Go. Start with [Url]; [HostPort] is an address
/// without a scheme, and [IpAddresses] tells addresses from names.
///
/// Nothing here looks up a name: that is in `kv.net.dns`.
package kv.net;
