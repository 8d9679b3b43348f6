package kv.server.flags;

import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kv.member.config.PortSecurity;
import kv.member.config.RefusedStart;
import kv.member.config.SecurityConfig;
import kv.server.flags.text.BadValue;
import kv.transport.tls.TlsProtocols;
import kv.transport.tls.TlsProvider;
import kv.transport.tls.TlsSettings;
import kv.transport.tls.file.TlsFile;

/// Creates the TLS configuration from the flags.
final class SecurityReader {

    private final FlagValues values;

    SecurityReader(FlagValues values) {
        this.values = values;
    }

    SecurityConfig read() {
        TlsProtocols protocols = protocols();
        PortSecurity client = new PortSecurity(
                settings("", "client-crl-file", words("client-cert-allowed-cn"),
                        words("client-cert-allowed-hostname"), protocols),
                caller("", "client-", protocols),
                values.flag("client-cert-auth") || file("trusted-ca-file").isPresent(),
                false,
                values.flag("auto-tls"));
        return new SecurityConfig(
                client,
                new PortSecurity(
                        settings("peer-", "peer-crl-file", words("peer-cert-allowed-cn"),
                                words("peer-cert-allowed-hostname"), protocols),
                        caller("peer-", "peer-client-", protocols),
                        values.flag("peer-client-cert-auth")
                                || file("peer-trusted-ca-file").isPresent(),
                        !values.flag("peer-skip-client-san-verification"),
                        values.flag("peer-auto-tls")),
                console(client, protocols),
                values.flag("peer-client-cert-auth"),
                (int) Math.min(Integer.MAX_VALUE, values.number("self-signed-cert-validity")),
                provider());
    }

    private Optional<TlsProvider> provider() {
        try {
            return Optional.of(values.text("tls-provider")).filter(name -> !name.isEmpty())
                    .map(name -> TlsProvider.named("--tls-provider", name));
        } catch (IllegalArgumentException e) {
            throw RefusedStart.because(BadValue.REFUSAL, e.getMessage());
        }
    }

    /// The console has the settings of the client ports, unless it has its own certificate or CA.
    /// The revocation list of the client ports applies in any case.
    private PortSecurity console(PortSecurity client, TlsProtocols protocols) {
        boolean ownCertificate =
                file("admin-cert-file").isPresent() || file("admin-key-file").isPresent();
        if (!ownCertificate && file("admin-trusted-ca-file").isEmpty()) {
            return client;
        }
        String prefix = ownCertificate ? "admin-" : "";
        TlsSettings own = new TlsSettings(file(prefix + "cert-file"), file(prefix + "key-file"),
                file("admin-trusted-ca-file"), client.server().revoked(), Set.of(), Set.of(), false,
                protocols);
        return new PortSecurity(own, own, own.authorities().isPresent(), false, false);
    }

    private TlsProtocols protocols() {
        String least = values.text("tls-min-version");
        String most = values.text("tls-max-version");
        List<String> suites = List.copyOf(words("cipher-suites"));
        try {
            TlsProtocols.of(least, most, List.of());
            if (least.equals("TLS1.3") && !suites.isEmpty()) {
                return TlsProtocols.of(least, most, suites); // explains why it is wrong
            }
        } catch (IllegalArgumentException e) {
            throw RefusedStart.because(BadValue.REFUSAL, e.getMessage());
        }
        try {
            return TlsProtocols.of(least, most, suites);
        } catch (IllegalArgumentException e) {
            // etcd detects an unknown cipher suite later in its start, with this message.
            throw RefusedStart.because("discovery failed", e.getMessage());
        }
    }

    /// Creates the TLS settings for accepted connections.
    ///
    /// @param prefix prefix of the flags that name the files
    /// @param revoked the flag for the revocation list
    private TlsSettings settings(String prefix, String revoked, Set<String> names,
            Set<String> hosts, TlsProtocols protocols) {
        return new TlsSettings(file(prefix + "cert-file"), file(prefix + "key-file"),
                file(prefix + "trusted-ca-file"), file(revoked), names, hosts, false,
                protocols);
    }

    /// Creates the TLS settings for outgoing connections. They use the port's certificate if no
    /// separate client certificate is configured.
    ///
    /// @param own prefix of the flags for the port's certificate
    /// @param others prefix of the flags for the client certificate
    private TlsSettings caller(String own, String others, TlsProtocols protocols) {
        boolean apart = file(others + "cert-file").isPresent()
                || file(others + "key-file").isPresent();
        String prefix = apart ? others : own;
        return new TlsSettings(file(prefix + "cert-file"), file(prefix + "key-file"),
                file(own + "trusted-ca-file"),
                own.isEmpty() ? Optional.empty() : file("peer-crl-file"),
                own.isEmpty() ? Set.of() : words("peer-cert-allowed-cn"),
                own.isEmpty() ? Set.of() : words("peer-cert-allowed-hostname"),
                false, protocols);
    }

    private Optional<TlsFile> file(String flag) {
        String path = values.text(flag);
        return path.isEmpty() ? Optional.empty()
                : Optional.of(new TlsFile("--" + flag, Path.of(path)));
    }

    private Set<String> words(String flag) {
        Set<String> words = new LinkedHashSet<>(values.words(flag));
        words.remove("");
        return words;
    }
}
