/// Names of machines: [ServiceRecords] finds the endpoints of a cluster in SRV records (RFC 2782),
/// and [HostAddresses] compares URLs by the addresses of their hosts.
/// Not here: what the endpoints are used for.
package kv.member.cluster.dns;
