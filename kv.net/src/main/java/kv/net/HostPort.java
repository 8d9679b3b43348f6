package kv.net;

import java.util.Optional;

/// A host and a port.
///
/// @param host a name, or an IP address without brackets; may be empty
/// @param port from 0 to 65535
public record HostPort(String host, int port) {

    private static final int MAX_PORT = 65_535;

    /// Parses `host:port`, with brackets around an IPv6 address.
    ///
    /// @return empty if the text has another form
    public static Optional<HostPort> parse(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 0) {
            return Optional.empty();
        }
        String host = text.substring(0, colon);
        boolean brackets = host.startsWith("[") && host.endsWith("]");
        if (!brackets && (host.contains(":") || host.contains("[") || host.contains("]"))) {
            return Optional.empty();
        }
        try {
            int port = Integer.parseInt(text.substring(colon + 1));
            return port < 0 || port > MAX_PORT ? Optional.empty() : Optional.of(new HostPort(
                    brackets ? host.substring(1, host.length() - 1) : host, port));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
