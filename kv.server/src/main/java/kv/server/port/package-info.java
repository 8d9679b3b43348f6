/// The ports of a server and its connections to other members.
///
/// - [PortAssembler] puts each port together from plugins, for members and for proxies.
/// - Addresses: [AdvertisedHost] adds the machine's address, [BoundPorts] fills in the ports that
///   the system assigned, and [PortHolder] names the process that occupies one.
/// - [TlsPorts] has the TLS settings of each port, and [DescriptorLimit] checks the open files.
/// - [ClientCapacity] limits connections, streams and watchers to the heap that the data leaves.
/// - [NettyNetwork] connects the member with the others.
/// - The first watch of a new process takes tens of times longer than later ones, because the JVM
///   loads, links and interprets code when it first runs. Before the client port opens, [WarmUp]
///   therefore sends requests through the same layers, with the minimal gRPC client [Http2Client].
///   The warm-up changes no data, and does not appear in metrics or in the log.
///
/// Not here: the flags (`kv.server.flags`), and sockets and TLS themselves (`kv.transport`).
package kv.server.port;
