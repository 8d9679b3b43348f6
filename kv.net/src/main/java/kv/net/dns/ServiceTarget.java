package kv.net.dns;

/// The content of an SRV record (RFC 2782).
///
/// @param host the host name without the final dot
/// @param port the port of the service
/// @param priority hosts with the lowest number are used first
/// @param weight share of the clients, relative to other hosts with the same priority
public record ServiceTarget(String host, int port, int priority, int weight) {
}
