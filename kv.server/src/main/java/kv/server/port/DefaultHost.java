package kv.server.port;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The address by which other machines reach this one: that of the network interface with the
/// default route. Only available on Linux.
public final class DefaultHost {

    private static final Path IPV4 = Path.of("/proc/self/net/route");
    private static final Path IPV6 = Path.of("/proc/self/net/ipv6_route");
    private static final int MASK = 7;
    private static final int IPV6_DEVICE = 9;
    private static final String ANY = "00000000";
    private static final String ANY6 = "0".repeat(32);

    private DefaultHost() {
    }

    /// Finds the address, in the form for URLs (an IPv6 address in brackets); empty if there is no
    /// default route.
    public static Optional<String> find() {
        return device(lines(IPV4)).flatMap(name -> address(name, Inet4Address.class))
                .or(() -> device6(lines(IPV6)).flatMap(name -> address(name, Inet6Address.class))
                        .map(address -> "[" + address + "]"));
    }

    /// Finds the interface with the default route in the lines of `/proc/net/route`.
    static Optional<String> device(List<String> routes) {
        return routes.stream().map(line -> line.strip().split("\\s+"))
                .filter(route -> route.length > MASK && route[1].equals(ANY)
                        && route[MASK].equals(ANY))
                .map(route -> route[0]).findFirst();
    }

    /// Finds the interface with the default route in the lines of `/proc/net/ipv6_route`. The
    /// interface `lo` has an unreachable default route there, which is skipped.
    static Optional<String> device6(List<String> routes) {
        return routes.stream().map(line -> line.strip().split("\\s+"))
                .filter(route -> route.length > IPV6_DEVICE && route[0].equals(ANY6)
                        && route[1].equals("00") && !route[IPV6_DEVICE].equals("lo"))
                .map(route -> route[IPV6_DEVICE]).findFirst();
    }

    private static Optional<String> address(String device, Class<? extends InetAddress> family) {
        try {
            NetworkInterface card = NetworkInterface.getByName(device);
            Stream<InetAddress> addresses = card == null ? Stream.empty() : card.inetAddresses();
            return addresses.filter(family::isInstance)
                    .filter(address -> !address.isLinkLocalAddress())
                    .map(address -> address.getHostAddress().replaceFirst("%.*", "")).findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static List<String> lines(Path table) {
        try {
            return Files.readAllLines(table);
        } catch (IOException e) {
            return List.of();
        }
    }
}
