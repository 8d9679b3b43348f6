package kv.server.port;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kv.member.config.PortSecurity;
import kv.member.config.RefusedStart;
import kv.member.config.ServerConfig;
import kv.net.Url;
import kv.transport.tls.TlsSettings;

/// Refuses settings that demand certificates which no port would check. Reads no file, and each
/// refusal names the flags without which the member starts unprotected.
///
/// A CA file demands certificates only at URLs with TLS, because it also verifies other members.
public record CertificateDemands(ServerConfig config) {

    /// Checks the ports for clients, peers and the console.
    ///
    /// @throws RefusedStart if a demand would have no effect
    public void checkMember() {
        checkClientPort();
        checkPeerPort();
        checkConsole();
    }

    /// Checks the only port of a proxy.
    ///
    /// @throws RefusedStart if a demand would have no effect
    public void checkClientPort() {
        PortSecurity port = config.security().client();
        List<String> flags = restrictions(port.server(), "client");
        if (config.auth().byCertificate()) {
            flags.addFirst("--client-cert-auth");
        }
        if (!flags.isEmpty() && !hasClientTls()) {
            throw refusal(flags, "no URL of --listen-client-urls has TLS", "add an https URL");
        }
        if (config.security().console().server().authorities().isPresent()
                && !config.listen().admin().isEmpty()) {
            flags.remove("--client-crl-file"); // the console enforces it
        }
        requireAuthorities(port, flags, "--trusted-ca-file");
    }

    private void checkPeerPort() {
        PortSecurity port = config.security().peer();
        List<String> flags = restrictions(port.server(), "peer");
        if (config.security().peerCertAuth()) {
            flags.addFirst("--peer-client-cert-auth");
        }
        boolean secure = config.listen().peer().stream().anyMatch(TlsPorts::secure);
        if (!flags.isEmpty() && !secure) {
            throw refusal(flags, "no URL of --listen-peer-urls has TLS", "add an https URL");
        }
        if (secure && isGenerated(port) && (port.asksCallers() || !flags.isEmpty())) {
            port.server().authorities().ifPresent(file -> flags.add("--peer-trusted-ca-file"));
            throw refusal(flags, "no CA signs the certificates of --peer-auto-tls",
                    "give every member --peer-cert-file and --peer-key-file from your CA");
        }
        requireAuthorities(port, flags, "--peer-trusted-ca-file");
    }

    private void checkConsole() {
        List<URI> urls = config.listen().admin();
        if (urls.isEmpty()) {
            return;
        }
        PortSecurity client = config.security().client();
        PortSecurity console = config.security().console();
        if (!console.equals(client) && console.asksCallers()
                && urls.stream().noneMatch(TlsPorts::secure)) {
            throw refusal(List.of("--admin-trusted-ca-file"),
                    "no URL of --listen-admin-urls has TLS", "add an https URL");
        }
        boolean callsWithTls = config.listen().client().stream().filter(url -> Url.of(url).isTcp())
                .limit(1).anyMatch(TlsPorts::secure);
        if (callsWithTls && isGenerated(client) && client.asksCallers()
                && client.caller().certificate().isEmpty()) {
            throw RefusedStart.because("the console has no client certificate", "the client port"
                    + " demands one, and no CA signs the certificate of --auto-tls")
                    .advise("set --client-cert-file and --client-key-file, or remove"
                            + " --listen-admin-urls; to admit clients without a certificate, remove"
                            + " --client-cert-auth and --trusted-ca-file");
        }
    }

    /// A warning if the member will refuse clients that etcd admits with the same settings.
    public Optional<String> differenceFromEtcd() {
        PortSecurity port = config.security().client();
        return port.server().authorities().filter(file -> isGenerated(port) && hasClientTls())
                .map(file -> "clients need a certificate from " + file + ", although etcd and"
                        + " kvd 0.10 ask for none with --auto-tls; to admit clients without one,"
                        + " remove --client-cert-auth and --trusted-ca-file");
    }

    private boolean hasClientTls() {
        return Stream.of(config.listen().client(), config.listen().clientHttp())
                .flatMap(List::stream).anyMatch(TlsPorts::secure);
    }

    private static boolean isGenerated(PortSecurity port) {
        return port.ownCertificate() && port.server().certificate().isEmpty()
                && port.server().key().isEmpty();
    }

    /// The flags that narrow which certificates a port admits.
    private static List<String> restrictions(TlsSettings settings, String port) {
        List<String> flags = new ArrayList<>();
        if (!settings.names().isEmpty()) {
            flags.add("--" + port + "-cert-allowed-cn");
        }
        if (!settings.hosts().isEmpty()) {
            flags.add("--" + port + "-cert-allowed-hostname");
        }
        settings.revoked().ifPresent(file -> flags.add("--" + port + "-crl-file"));
        return flags;
    }

    private static void requireAuthorities(PortSecurity port, List<String> flags, String flag) {
        if (flags.isEmpty() || port.server().authorities().isPresent()) {
            return;
        }
        if (port.asksCallers() && !isGenerated(port)) {
            throw refusal(flags, flag + " is not set, so that every public CA could issue a"
                    + " certificate", "name your CA in " + flag + "; to go on trusting all CAs of"
                    + " the system, name their file, such as /etc/ssl/certs/ca-certificates.crt");
        }
        throw refusal(flags, flag + " is not set", "name your CA in " + flag);
    }

    private static RefusedStart refusal(List<String> flags, String obstacle, String remedy) {
        String names = String.join(" and ", flags);
        return RefusedStart.because("cannot enforce " + names, obstacle)
                .advise(remedy + "; to admit callers without a certificate, remove " + names);
    }
}
