package kv.transport.tls;

import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.StandardConstants;
import kv.net.IpAddresses;
import kv.transport.tls.chain.ChainRules;

/// The names in a certificate, and the name that a client asks a server for.
public final class TlsNames {

    private TlsNames() {
    }

    /// The subject's common name (CN). If the subject has several, returns the last one, as Go
    /// does.
    public static Optional<String> common(X509Certificate certificate) {
        return ChainRules.commonName(certificate);
    }

    /// DNS names among the subject alternative names.
    static List<String> hosts(X509Certificate certificate) {
        return ChainRules.alternativeNames(certificate).hosts();
    }

    /// IP addresses among the subject alternative names, in Java's notation.
    static List<String> addresses(X509Certificate certificate) {
        return ChainRules.alternativeNames(certificate).addressTexts();
    }

    /// Makes a client send the name of its server (SNI), unless that is an IP address. By itself,
    /// Java sends no name with an underscore or without a dot.
    ///
    /// @param client an engine that was created for a host
    /// @return that engine
    public static SSLEngine indicate(SSLEngine client) {
        indicated(client.getPeerHost()).ifPresent(host -> {
            SSLParameters parameters = client.getSSLParameters();
            parameters.setServerNames(List.of(new SNIServerName(
                    StandardConstants.SNI_HOST_NAME, host.getBytes(StandardCharsets.UTF_8)) { }));
            client.setSSLParameters(parameters);
        });
        return client;
    }

    /// The name that a client sends for a host; empty for an IP address.
    static Optional<String> indicated(String host) {
        return Optional.of(host.replaceFirst("\\.+$", ""))
                .filter(name -> !name.isEmpty() && IpAddresses.parse(name).isEmpty());
    }
}
