package kv.shell.flags;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kv.shell.session.CommandFailure;
import kv.shell.session.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/// The flags that select the servers, shared by all commands.
public final class EndpointOptions {

    /// What DNS has returned, by the name that was looked up. A shell keeps its servers, whatever
    /// order the next response would have.
    private final Map<String, List<String>> discovered = new HashMap<>();
    private final Function<String, List<String>> dns;

    @Option(names = "--endpoints", split = ",", scope = ScopeType.INHERIT, paramLabel = "URL",
            defaultValue = "127.0.0.1:2379",
            description = "servers to try, in this order (default: ${DEFAULT-VALUE})")
    private List<String> endpoints = List.of();

    @Option(names = "--insecure-transport", scope = ScopeType.INHERIT, defaultValue = "true",
            fallbackValue = "true", description = "with =false, use TLS even if no file is named")
    private boolean plain = true;

    @Option(names = {"-d", "--discovery-srv"}, scope = ScopeType.INHERIT, paramLabel = "DOMAIN",
            defaultValue = "", description = "find the servers in the SRV records of this domain")
    private String domain = "";

    @Option(names = "--discovery-srv-name", scope = ScopeType.INHERIT, paramLabel = "NAME",
            defaultValue = "", description = "suffix of the service in these records")
    private String service = "";

    @Option(names = "--insecure-discovery", scope = ScopeType.INHERIT, defaultValue = "true",
            fallbackValue = "true",
            description = "with =false, use only records for TLS and for hosts of the domain")
    private boolean anyRecord = true;

    /// Creates the flags. They use the resolvers of the system.
    public EndpointOptions() {
        this(SrvLookup::addresses);
    }

    /// @param dns returns `HOST:PORT` for each SRV record of a name
    EndpointOptions(Function<String, List<String>> dns) {
        this.dns = dns;
    }

    /// Returns the servers.
    ///
    /// @param tls whether another flag asks for TLS, which no record in DNS may then turn off
    /// @throws CommandFailure if there are none
    public List<String> urls(boolean tls) {
        if (!domain.isEmpty()) {
            return discover(tls || !plain);
        }
        List<String> urls = endpoints.stream().map(String::strip).filter(url -> !url.isEmpty())
                .map(url -> plain || url.matches(".*://.*|unixs?:.*") ? url : "https://" + url)
                .toList();
        if (urls.isEmpty()) {
            throw new CommandFailure(ExitCode.ERROR, "--endpoints is empty: give it HOST:PORT");
        }
        return urls;
    }

    private List<String> discover(boolean tls) {
        // A certificate proves the name of a host, but not that the record is genuine.
        Stream<String> secure = records("-ssl").filter(address -> anyRecord || isInDomain(address));
        List<String> urls = Stream.concat(secure.map("https://"::concat),
                anyRecord && !tls ? records("").map("http://"::concat) : Stream.empty()).toList();
        if (urls.isEmpty()) {
            discovered.clear();
            throw new CommandFailure(ExitCode.ERROR, "DNS has no usable SRV records for etcd-client"
                    + (tls ? "-ssl" : "") + " in " + domain
                    + ": check --discovery-srv, or use --endpoints");
        }
        return urls;
    }

    private Stream<String> records(String variant) {
        return discovered.computeIfAbsent("_etcd-client" + variant
                + (service.isEmpty() ? "" : "-" + service) + "._tcp." + domain, dns).stream();
    }

    private boolean isInDomain(String address) {
        return address.matches(
                "(?i)([\\w-]+\\.)*" + Pattern.quote(domain.replaceFirst("\\.$", "")) + ":\\d+");
    }
}
