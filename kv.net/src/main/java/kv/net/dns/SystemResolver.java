package kv.net.dns;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Looks up names through the operating system's resolver. This is the only place that uses Java's
/// resolver. Calls block.
public final class SystemResolver {

    private SystemResolver() {
    }

    /// The host name of this machine.
    public static String localHostName() {
        try {
            Path linux = Path.of("/proc/sys/kernel/hostname");
            return Files.exists(linux) ? Files.readString(linux).strip()
                    : InetAddress.getLocalHost().getHostName();
        } catch (IOException e) {
            return "localhost";
        }
    }

    static List<InetAddress> addresses(String host) {
        try {
            return DomainNames.isValid(host) ? List.of(InetAddress.getAllByName(host)) : List.of();
        } catch (UnknownHostException e) {
            return List.of();
        }
    }

    static List<String> names(InetAddress address) {
        String name = address.getCanonicalHostName();
        return name.equals(address.getHostAddress()) ? List.of() : List.of(name);
    }
}
