package kv.net.dns;

/// The content of an SRV record (RFC 2782).
///
/// @param host the host name without the final dot
/// @param port the port of the service
/// @param priority hosts with the lowest number are used first
/// @param weight the relative load for this host among the hosts with the same priority
public record SrvTarget(String host, int port, int priority, int weight) {
}
