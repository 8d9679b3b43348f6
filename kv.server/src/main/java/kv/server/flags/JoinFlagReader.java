package kv.server.flags;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kv.api.spi.client.ClientTls;
import kv.member.config.Discovery;
import kv.member.config.RefusedStart;
import kv.net.Url;
import kv.server.flags.text.BadValue;

/// Reads the `--join…` flags.
record JoinFlagReader(FlagValues values) {

    /// @return empty without `--join`
    /// @throws RefusedStart if the flags contradict each other
    Optional<Discovery> read() {
        List<URI> endpoints = values.urls("join");
        if (endpoints.isEmpty()) {
            Stream.of("join-cacert", "join-cert", "join-key", "join-user", "join-password-file",
                    "join-replace").forEach(flag ->
                            require(values.standard(flag), "--" + flag + " needs --join"));
            return Optional.empty();
        }
        Stream.of("discovery", "discovery-srv", "discovery-token", "proxy").forEach(flag ->
                require(values.standard(flag), "--join cannot be combined with --" + flag));
        requireBoth("join-cert", "join-key");
        requireBoth("join-user", "join-password-file");
        var tls = new ClientTls(file("join-cert"), file("join-key"), file("join-cacert"), false);
        // Otherwise a failure at one endpoint would send the password to the next without TLS.
        long secure = endpoints.stream().filter(url -> Url.of(url).secure()).count();
        require(secure == endpoints.size() || secure == 0 && !tls.named(),
                "with a certificate or one https URL, all URLs of --join must have TLS");
        return Optional.of(new Discovery.Join(endpoints, tls, values.text("join-user"),
                file("join-password-file"), values.flag("join-replace")));
    }

    private void requireBoth(String one, String other) {
        require(values.text(one).isEmpty() == values.text(other).isEmpty(),
                "both --" + one + " and --" + other + " must be set");
    }

    private static void require(boolean met, String reason) {
        if (!met) {
            throw RefusedStart.because(BadValue.REFUSAL, reason);
        }
    }

    private Optional<Path> file(String flag) {
        return Optional.of(values.text(flag)).filter(text -> !text.isEmpty()).map(Path::of);
    }
}
