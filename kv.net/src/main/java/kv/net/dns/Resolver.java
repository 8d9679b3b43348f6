package kv.net.dns;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import kv.net.HostPort;
import kv.net.IpAddresses;

/// Looks up names by the rules of Go's resolver. No answer is cached, and the system's files are
/// read again when they change. Thread-safe. A call may block for seconds, so it must not run on an
/// event loop.
public final class Resolver {

    private static final int DNS_PORT = 53;

    /// The resolver with the settings of this machine.
    public static final Resolver SYSTEM = new Resolver(Path.of("/etc"), DNS_PORT,
            System.getProperty("os.name").matches("Mac.*|Windows.*"));

    private final ReloadedConfigFile<HostsFile> hosts;
    private final ReloadedConfigFile<DnsSettings> settings;
    private final ReloadedConfigFile<List<LookupSource>> sourceOrder;
    private final int port;
    private final AtomicInteger lookupCount = new AtomicInteger();

    private Resolver(Path folder, int port, boolean systemFirst) {
        this.port = port;
        hosts = new ReloadedConfigFile<>(folder.resolve("hosts"), HostsFile::new);
        settings = new ReloadedConfigFile<>(folder.resolve("resolv.conf"),
                lines -> DnsSettings.parse(lines, SystemResolver.localHostName()));
        sourceOrder = new ReloadedConfigFile<>(folder.resolve("nsswitch.conf"),
                lines -> systemFirst
                        ? LookupSource.ORDER_WITHOUT_NSSWITCH : LookupSource.parseOrder(lines));
    }

    /// Creates a resolver with other settings than those of this machine.
    ///
    /// @param folder contains `hosts`, `resolv.conf` and `nsswitch.conf`; each may be missing
    /// @param port the port of the name servers
    public static Resolver of(Path folder, int port) {
        return new Resolver(folder, port, false);
    }

    /// Finds all addresses of a host, those of IPv4 first.
    ///
    /// @param host a name or an address; if empty, this machine
    /// @throws LookupFailure if there is none
    public List<InetAddress> addresses(String host) throws LookupFailure {
        Optional<InetAddress> literal = IpAddresses.parse(host.isEmpty() ? "127.0.0.1" : host);
        if (literal.isPresent()) {
            return List.of(literal.get());
        }
        return firstAnswer(host, source -> switch (source) {
            case FILES -> hosts.content().addresses(host);
            case DNS -> newDnsLookup().addresses(host);
            case SYSTEM -> SystemResolver.addresses(host);
        }).stream().distinct()
                .sorted(Comparator.comparing(Inet6Address.class::isInstance)).toList();
    }

    /// Finds all names of an address, without their final dots.
    ///
    /// @throws LookupFailure if there is none
    public List<String> names(InetAddress address) throws LookupFailure {
        return firstAnswer(address.getHostAddress(), source -> switch (source) {
            case FILES -> hosts.content().names(address);
            case DNS -> newDnsLookup().names(address);
            case SYSTEM -> SystemResolver.names(address);
        });
    }

    /// Finds the SRV records of `_SERVICE._tcp.DOMAIN`, by ascending priority.
    ///
    /// @throws LookupFailure if there is none
    public List<SrvTarget> services(String service, String domain) throws LookupFailure {
        String name = "_" + service + "._tcp." + domain;
        return firstAnswer(name, List.of(LookupSource.DNS),
                source -> newDnsLookup().services(name));
    }

    /// Connects to the first address of a host that accepts the connection.
    ///
    /// @param timeoutMs the time limit for each address
    /// @throws IOException the failure of the look-up, or that of the first address
    public Socket connect(HostPort target, int timeoutMs) throws IOException {
        List<IOException> failures = new ArrayList<>();
        for (InetAddress address : addresses(target.host())) {
            var socket = new Socket();
            try {
                socket.connect(new InetSocketAddress(address, target.port()), timeoutMs);
                return socket;
            } catch (IOException e) {
                socket.close();
                failures.add(e);
            }
        }
        throw failures.getFirst();
    }

    private DnsLookup newDnsLookup() throws IOException {
        return new DnsLookup(settings.content(), port, lookupCount.getAndIncrement());
    }

    private interface Question<T> {
        List<T> ask(LookupSource source) throws IOException;
    }

    private <T> List<T> firstAnswer(String name, Question<T> question) throws LookupFailure {
        List<LookupSource> sources;
        try {
            sources = new ArrayList<>(sourceOrder.content());
            // Without name servers in resolv.conf, the system may know others.
            if (sources.getLast() == LookupSource.DNS && !sources.contains(LookupSource.SYSTEM)
                    && settings.content().configuredServers().isEmpty()) {
                sources.add(LookupSource.SYSTEM);
            }
        } catch (IOException e) {
            throw LookupFailure.unanswered(name, e.toString());
        }
        return firstAnswer(name, sources, question);
    }

    /// Returns the answer of the first lookup source that has any records.
    private static <T> List<T> firstAnswer(String name, List<LookupSource> sources,
            Question<T> question) throws LookupFailure {
        Optional<LookupFailure> unanswered = Optional.empty();
        for (LookupSource source : sources) {
            try {
                List<T> found = question.ask(source);
                if (!found.isEmpty()) {
                    return found;
                }
            } catch (IOException e) {
                unanswered = Optional.of(e instanceof LookupFailure failure ? failure
                        : LookupFailure.unanswered(name, e.toString()));
            }
        }
        throw unanswered.orElseGet(() -> LookupFailure.absent(name));
    }
}
