/// Names of machines: [HostAddresses] compares URLs by the addresses of their hosts, for the checks
/// of the initial cluster. It waits for names that are not known yet. The look-ups themselves are
/// in the module `kv.net`.
package kv.member.cluster.dns;
