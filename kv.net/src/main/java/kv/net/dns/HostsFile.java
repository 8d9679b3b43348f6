package kv.net.dns;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import kv.net.IpAddresses;

/// The content of `/etc/hosts`. All lines of a name or an address count. Immutable.
final class HostsFile {

    private final Map<String, List<InetAddress>> addresses = new HashMap<>();
    private final Map<InetAddress, List<String>> names = new HashMap<>();

    HostsFile(List<List<String>> lines) {
        for (List<String> line : lines) {
            IpAddresses.parse(line.getFirst()).ifPresent(address ->
                    line.stream().skip(1).forEach(name -> add(address, name)));
        }
    }

    private void add(InetAddress address, String name) {
        addresses.computeIfAbsent(key(name), absent -> new ArrayList<>()).add(address);
        names.computeIfAbsent(address, absent -> new ArrayList<>())
                .add(DomainNames.withoutFinalDot(name));
    }

    private static String key(String name) {
        return DomainNames.withoutFinalDot(name).toLowerCase(Locale.ROOT);
    }

    List<InetAddress> addresses(String name) {
        return List.copyOf(addresses.getOrDefault(key(name), List.of()));
    }

    List<String> names(InetAddress address) {
        return List.copyOf(names.getOrDefault(address, List.of()));
    }
}
