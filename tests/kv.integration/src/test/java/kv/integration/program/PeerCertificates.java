package kv.integration.program;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.PemCertificate;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;

/// TLS between the members of a cluster, with certificates that a test replaces. As in a pod, all
/// files of a member change at once. Used by one thread.
public final class PeerCertificates {

    /// A validity period that is longer than any test.
    public static final Duration LONG_VALIDITY = Duration.ofDays(1);

    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("yyMMddHHmmss'Z'").withZone(ZoneOffset.UTC);
    /// The configuration for `openssl ca`, the only command of OpenSSL 3.0 that takes an exact time
    /// of expiry.
    private static final String CONFIGURATION = """
            [ca]
            default_ca = own
            [own]
            database = index
            new_certs_dir = .
            rand_serial = yes
            default_md = sha256
            policy = names
            x509_extensions = extensions
            [names]
            commonName = supplied
            [extensions]
            subjectAltName = IP:127.0.0.1
            extendedKeyUsage = serverAuth, clientAuth
            """;

    private final Path folder;
    private final PemCertificate firstAuthority;

    /// Gives all members of a cluster that has not started yet a lasting certificate.
    public PeerCertificates(ProcessCluster cluster) throws IOException {
        folder = cluster.member(1).directory().resolveSibling("certificates");
        firstAuthority = newAuthority("first");
        for (ProcessMember member : cluster.members()) {
            renew(member, LONG_VALIDITY);
            URI url = URI.create("https://" + member.peerListenUrl().getAuthority());
            member.advertise(url);
            Path files = folder.resolve(member.name());
            member.with("--listen-peer-urls", url, "--peer-client-cert-auth",
                    "--peer-trusted-ca-file", files.resolve("ca.crt"),
                    "--peer-cert-file", files.resolve("tls.crt"),
                    "--peer-key-file", files.resolve("tls.key"));
        }
    }

    /// Creates a further authority.
    public PemCertificate newAuthority(String name) throws IOException {
        return PemCertificate.authority(folder.resolve(name + ".pem"), PemCertificate.Algorithm.EC);
    }

    /// Gives a member a certificate of the first authority, which expires after some time.
    public void renew(ProcessMember member, Duration life) throws IOException {
        issue(member, firstAuthority, life);
    }

    /// Gives a member a certificate of an authority. The member then trusts that authority and the
    /// first authority.
    public void issue(ProcessMember member, PemCertificate authority, Duration life)
            throws IOException {
        Path files = Files.createTempDirectory(folder, member.name());
        Files.writeString(files.resolve("index"), "");
        Files.writeString(files.resolve("config"), CONFIGURATION);
        ExternalCommand openssl = ExternalCommand.of(ExternalProgram.require("openssl", "openssl"))
                .inDirectory(files);
        openssl.succeed("req", "-new", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
                "-nodes", "-subj", "/CN=" + member.name(), "-keyout", "tls.key", "-out", "request");
        openssl.succeed("ca", "-batch", "-notext", "-config", "config", "-cert", authority.file(),
                "-keyfile", authority.keyFile(), "-in", "request", "-out", "tls.crt",
                "-startdate", DATE.format(Instant.now().minusSeconds(60)),
                "-enddate", DATE.format(Instant.now().plus(life)));
        Files.writeString(files.resolve("ca.crt"), Files.readString(firstAuthority.file())
                + (authority.equals(firstAuthority) ? "" : Files.readString(authority.file())));
        Files.move(Files.createSymbolicLink(folder.resolve("link"), files),
                folder.resolve(member.name()), StandardCopyOption.ATOMIC_MOVE);
    }
}
