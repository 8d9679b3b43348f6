/// Listeners. As in etcd, a [Listener] binds its address first and accepts connections later.
/// Clients that connect in between wait in the kernel's queue and are not refused.
///
/// Read [ListenerConfig] and [ConnectionLimits], then [Listener]. Every connection passes through a
/// detector, which offers it to the protocols in order and hands the channel to the first that
/// accepts it. Connections with an unknown protocol, or whose first bytes take too long, are closed
/// and counted.
///
/// All listeners of a process share its descriptors, and leave a reserve for its files
/// ([DescriptorBudget], [ConnectionLimiter]).
///
/// Every channel, accepted or dialed, comes from the transport plugin for its URL's scheme. The
/// scheme of a peer URL is checked where it is proposed (`PeerUrlSchemeCheck`), because the result
/// of an entry must not depend on a member's plugins.
///
/// Not here: the protocols. `kv.transport.http` is one, plugins add others.
package kv.transport;
