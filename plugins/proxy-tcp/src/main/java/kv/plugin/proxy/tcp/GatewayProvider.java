package kv.plugin.proxy.tcp;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import kv.api.spi.program.ProgramFlag;
import kv.api.spi.program.ProgramFlag.Kind;
import kv.api.spi.program.ProgramFlags;
import kv.api.spi.program.ProgramHost;
import kv.api.spi.program.ProgramProvider;
import kv.api.spi.program.ProgramRefusal;
import kv.net.HostPort;
import kv.net.Url;
import kv.net.dns.Resolver;
import kv.transport.netty.Transports;

/// The program `kvd gateway start`, with the same flags and error texts as in etcd. Stateless.
public final class GatewayProvider implements ProgramProvider {

    private static final Duration STANDARD_RETRY = Duration.ofMinutes(5);

    private static final List<ProgramFlag> FLAGS = List.of(
            new ProgramFlag("listen-addr", Kind.TEXT, "127.0.0.1:23790", "listen address"),
            new ProgramFlag("discovery-srv", Kind.TEXT, "",
                    "DNS domain with the SRV records of the cluster"),
            new ProgramFlag("discovery-srv-name", Kind.TEXT, "",
                    "suffix of the service name in DNS"),
            new ProgramFlag("insecure-discovery", Kind.SWITCH, "false",
                    "use discovered endpoints without TLS, and without a check"),
            new ProgramFlag("trusted-ca-file", Kind.TEXT, "",
                    "CAs for the check of discovered endpoints"),
            new ProgramFlag("endpoints", Kind.WORDS, "127.0.0.1:2379",
                    "comma separated endpoints of the cluster"),
            new ProgramFlag("retry-delay", Kind.DURATION, "1m0s",
                    "time between attempts to connect a failed endpoint"));

    @Override
    public String name() {
        return "gateway";
    }

    @Override
    public String summary() {
        return "start the gateway";
    }

    @Override
    public List<ProgramFlag> flags() {
        return FLAGS;
    }

    @Override
    public void start(ProgramFlags flags, ProgramHost host) {
        Duration retry = flags.duration("retry-delay");
        if (retry.isNegative()) {
            throw new ProgramRefusal("invalid retry-delay " + flags.text("retry-delay"));
        }
        List<Backend> backends = discovered(flags, host);
        if (backends.isEmpty()) {
            backends = flags.words("endpoints").stream()
                    .map(endpoint -> configured(endpoint, host)).toList();
        }
        String address = flags.text("listen-addr");
        HostPort listen = HostPort.parse(address).orElseThrow(
                () -> new ProgramRefusal("failed to validate listen address: " + address));
        refuseLoop(listen, backends);
        if (backends.isEmpty()) {
            throw new ProgramRefusal("no endpoints found");
        }
        start(host.add(Gateway.of(new Backends(backends, new SplittableRandom()),
                retry.isZero() ? STANDARD_RETRY : retry, host.log(Gateway.class))), listen);
    }

    private static List<Backend> discovered(ProgramFlags flags, ProgramHost host) {
        String domain = flags.text("discovery-srv");
        if (domain.isEmpty()) {
            return List.of();
        }
        String authorities = flags.text("trusted-ca-file");
        return host.discover(new ProgramHost.Discovery(domain, flags.text("discovery-srv-name"),
                        flags.isOn("insecure-discovery"), authorities.isEmpty()
                                ? Optional.empty() : Optional.of(Path.of(authorities))))
                .stream().map(record -> new Backend(new HostPort(record.host(), record.port()),
                        record.priority(), record.weight())).toList();
    }

    private static Backend configured(String endpoint, ProgramHost host) {
        Optional<HostPort> address = HostPort.parse(withoutScheme(endpoint));
        return url(endpoint)
                // etcd's gateway takes unix://host:port for an address of TCP.
                .filter(url -> !url.isTcp() && !(url.isUnix() && address.isPresent()))
                .flatMap(url -> host.transport(url.plainScheme()).map(transport -> new Backend(
                        endpoint, withoutTls(url), Transports.of(List.of(transport)), 0, 0)))
                .or(() -> address.map(tcp -> new Backend(tcp, 0, 0)))
                .orElseThrow(
                        () -> new ProgramRefusal("error parsing endpoint \"" + endpoint + "\""));
    }

    private static URI withoutTls(Url url) {
        return URI.create(url.plainScheme() + ":" + url.toUri().getRawSchemeSpecificPart());
    }

    private static Optional<Url> url(String endpoint) {
        try {
            return endpoint.contains("://")
                    ? Optional.of(Url.of(Url.parse(endpoint).toUri())) : Optional.empty();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// Removes the scheme and the path of a URL. Other text is left as it is.
    static String withoutScheme(String endpoint) {
        return url(endpoint).map(Url::authority).orElse(endpoint);
    }

    /// Rejects endpoints with which the gateway would connect to itself.
    private static void refuseLoop(HostPort listen, List<Backend> backends) {
        List<InetAddress> own = addresses(listen.host(), "listen");
        List<HostPort> targets = backends.stream().map(Backend::address)
                .filter(address -> !address.contains("://"))
                .flatMap(address -> HostPort.parse(address).stream()).toList();
        for (HostPort target : targets) {
            for (InetAddress address : addresses(target.host(), "endpoint")) {
                if (target.port() == listen.port() && own.contains(address)) {
                    throw new ProgramRefusal("SRV or endpoint (" + target + "->"
                            + new HostPort(address.getHostAddress(), target.port())
                            + ") should not resolve to the gateway listen addr (" + listen + ")");
                }
            }
        }
    }

    private static List<InetAddress> addresses(String host, String kind) {
        try {
            if (!host.isEmpty()) {
                return Resolver.SYSTEM.addresses(host);
            }
        } catch (UnknownHostException e) {
            // The cause is not reported, because etcd's error text below does not contain it.
        }
        throw new ProgramRefusal("failed to resolve " + kind + " host: " + host);
    }

    private static void start(Gateway gateway, HostPort listen) {
        try {
            gateway.start(new InetSocketAddress(
                    addresses(listen.host(), "listen").getFirst(), listen.port()));
        } catch (IOException e) {
            // Netty puts the name of the system call before the system's text.
            String reason = String.valueOf(e.getMessage()).replaceFirst(".*: ", "");
            throw new ProgramRefusal("listen tcp " + listen + ": bind: "
                    + (reason.contains("in use") ? "address already in use" : reason));
        }
    }
}
