/// The HTTP proxy of etcd 3.4 (`--proxy on`): a process without a member, which forwards requests
/// for the v2 API to the members of a cluster.
///
/// Read [HttpProxy], then [ForwardingHandler]. [MemberSearch] asks for the members' client URLs,
/// [Endpoints] knows which of them work, and [ClusterFile] keeps the peer URLs for the next start.
///
/// Not here: the proxy for gRPC and the TCP gateway, which are plugins.
package kv.server.http.proxy;
