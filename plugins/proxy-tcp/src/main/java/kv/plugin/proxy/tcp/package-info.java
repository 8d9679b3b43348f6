/// A TCP proxy with etcd's behaviour.
///
/// Read [GatewayProvider] (flags and checks), then [Gateway] (the connections) and [Backends],
/// which selects an endpoint for each of them. A [Relay] carries the bytes of one direction.
package kv.plugin.proxy.tcp;
