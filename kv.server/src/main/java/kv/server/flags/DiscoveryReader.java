package kv.server.flags;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import kv.api.spi.client.ClientOptions;
import kv.api.spi.client.ClientTls;
import kv.member.config.Discovery;
import kv.member.config.RefusedStart;
import kv.net.Url;
import kv.server.flags.text.BadValue;

/// Reads the `--discovery…` flags.
final class DiscoveryReader {

    private static final Pattern HTTP = Pattern.compile("https?://[^/]+/.+");

    private final FlagValues values;

    DiscoveryReader(FlagValues values) {
        this.values = values;
    }

    Discovery read() {
        if (!values.text("discovery-srv").isEmpty()) {
            return new Discovery.Srv(
                    values.text("discovery-srv"), values.text("discovery-srv-name"));
        }
        if (!values.text("discovery-endpoints").isEmpty()) {
            return keys();
        }
        return values.text("discovery").isEmpty() ? new Discovery.Flags() : web();
    }

    private Discovery.Keys keys() {
        boolean plain = values.flag("discovery-insecure-transport");
        List<String> endpoints = values.words("discovery-endpoints").stream().map(endpoint ->
                plain || endpoint.contains("://") ? endpoint : "https://" + endpoint).toList();
        String[] login = values.text("discovery-user").split(":", 2);
        var client = new ClientOptions(endpoints, duration("discovery-dial-timeout"),
                duration("discovery-keepalive-time"), duration("discovery-keepalive-timeout"),
                Integer.MAX_VALUE, new ClientTls(file("discovery-cert"), file("discovery-key"),
                        file("discovery-cacert"),
                        values.flag("discovery-insecure-skip-tls-verify")));
        return new Discovery.Keys(values.text("discovery-token"), client,
                values.durationNs("discovery-request-timeout"), login[0],
                login.length > 1 ? login[1] : values.text("discovery-password"));
    }

    private Discovery.Web web() {
        String proxy = values.text("discovery-proxy");
        String address = proxy.isEmpty() || proxy.contains("://") ? proxy : "http://" + proxy;
        return new Discovery.Web(url("discovery", values.text("discovery")),
                address.isEmpty() ? Optional.empty()
                        : Optional.of(url("discovery-proxy", address + "/")));
    }

    private static URI url(String flag, String text) {
        try {
            if (HTTP.matcher(text).matches() || flag.equals("discovery-proxy")) {
                return Url.parse(text).toUri();
            }
        } catch (IllegalArgumentException e) {
            // An invalid URL is reported below.
        }
        throw RefusedStart.because(BadValue.REFUSAL, "--" + flag + " " + text
                + " is not an http or https URL with a token");
    }

    private Duration duration(String flag) {
        return Duration.ofNanos(values.durationNs(flag));
    }

    private Optional<Path> file(String flag) {
        return values.text(flag).isEmpty() ? Optional.empty()
                : Optional.of(Path.of(values.text(flag)));
    }
}
