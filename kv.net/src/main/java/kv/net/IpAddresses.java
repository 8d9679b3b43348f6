package kv.net;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Pattern;

/// Parses IP addresses as strictly as Go, which unlike Java rejects forms such as `127.1` and
/// `010.0.0.1`.
public final class IpAddresses {

    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
    private static final String DOTTED_QUAD = "(" + OCTET + "\\.){3}" + OCTET;
    private static final Pattern IPV4 = Pattern.compile(DOTTED_QUAD);
    private static final Pattern IPV6 =
            Pattern.compile("([0-9a-fA-F]{0,4}:){2,8}([0-9a-fA-F]{0,4}|" + DOTTED_QUAD + ")");

    private IpAddresses() {
    }

    /// Parses an address without brackets. An IPv6 address may have a zone, as in `fe80::1%eth0`.
    /// As in Go, a zone that is not an interface of this machine has no effect.
    ///
    /// @return empty if the text is not an address
    public static Optional<InetAddress> parse(String text) {
        int percent = text.indexOf('%');
        String bare = percent < 0 ? text : text.substring(0, percent);
        String zone = percent < 0 ? "" : text.substring(percent + 1);
        if (!IPV4.matcher(text).matches()
                && (!IPV6.matcher(bare).matches() || percent >= 0 && zone.isEmpty())) {
            return Optional.empty();
        }
        try {
            InetAddress address = literal(bare);
            return Optional.of(zone.isEmpty() || !(address instanceof Inet6Address) ? address
                    : Inet6Address.getByAddress(null, address.getAddress(), interfaceIndex(zone)));
        } catch (IllegalArgumentException | UnknownHostException e) {
            return Optional.empty();
        }
    }

    /// Converts text that should be an address, and never asks a name service. IPv6 has Java's
    /// syntax: brackets are allowed, and a zone must be a number or an interface of this machine.
    ///
    /// @throws IllegalArgumentException if the text is not an address
    public static InetAddress literal(String text) {
        boolean asGiven = text.startsWith("[") && text.endsWith("]")
                || IPV4.matcher(text).matches();
        try {
            // Java does not take text in brackets for a name.
            return InetAddress.getByName(asGiven ? text : "[" + text + "]");
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("not an IP address: " + text, e);
        }
    }

    private static int interfaceIndex(String zone) {
        if (zone.matches("[0-9]{1,9}")) {
            return Integer.parseInt(zone);
        }
        try {
            NetworkInterface card = NetworkInterface.getByName(zone);
            return card == null ? 0 : card.getIndex();
        } catch (SocketException e) {
            return 0;
        }
    }
}
