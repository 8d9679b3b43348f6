package kv.bench.contest;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import kv.api.process.DurableFile;
import kv.api.spi.client.ClientTls;
import kv.transport.tls.TlsContext;
import kv.transport.tls.TlsProtocols;
import kv.transport.tls.TlsSettings;
import kv.transport.tls.file.TlsFile;

/// A certificate authority and the server, peer and client certificates that it has issued for
/// 127.0.0.1. All use RSA 2048, as kubeadm's do.
///
/// @param directory contains the certificate and key files
public record BenchCertificates(Path directory) {

    /// The lifetime of the first certificates.
    public static final int VALID_DAYS = 30;

    private static final String NEW_KEY_ARGUMENTS = "req -newkey rsa:2048 -nodes -keyout %1$s.key"
            + " -subj /CN=%1$s ";

    /// Creates the keys and certificates with `openssl`.
    public static BenchCertificates create(Path directory)
            throws IOException, InterruptedException {
        BenchCertificates made =
                new BenchCertificates(Files.createDirectories(directory).toAbsolutePath());
        Files.writeString(directory.resolve("extensions"),
                "subjectAltName=IP:127.0.0.1\nextendedKeyUsage=serverAuth,clientAuth\n");
        made.runOpenssl(NEW_KEY_ARGUMENTS + "-x509 -days 36500 -out ca.crt", "ca");
        for (String owner : List.of("server", "peer", "client")) {
            made.runOpenssl(NEW_KEY_ARGUMENTS + "-out %1$s.csr", owner);
            made.issue(owner, VALID_DAYS);
        }
        return made;
    }

    /// Issues a certificate for the existing key of `server`, `peer` or `client`. It replaces the
    /// previous certificate atomically, so that a running server can reload the file.
    public void issue(String owner, int validDays) throws IOException, InterruptedException {
        runOpenssl("x509 -req -in %1$s.csr -CA ca.crt -CAkey ca.key -CAcreateserial -days "
                + validDays + " -extfile extensions -out %1$s.new", owner);
        DurableFile.write(directory.resolve(owner + ".crt"), DurableFile.PUBLIC,
                Files.readString(directory.resolve(owner + ".new")));
    }

    private void runOpenssl(String arguments, String owner)
            throws IOException, InterruptedException {
        Process process = new ProcessBuilder(("openssl " + arguments.formatted(owner)).split(" "))
                .directory(directory.toFile()).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException("openssl made no certificate: " + said);
        }
    }

    /// The path of a file such as `ca.crt`, `server.crt` or `client.key`.
    public String file(String name) {
        return directory.resolve(name).toString();
    }

    /// Creates a TLS context with the client's certificate and an empty session cache.
    public SSLContext newContext() {
        try {
            return TlsContext.forClient(new TlsSettings(tlsFile("client.crt"),
                    tlsFile("client.key"), tlsFile("ca.crt"), Optional.empty(), Set.of(), Set.of(),
                    false, TlsProtocols.STANDARD)).current();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Optional<TlsFile> tlsFile(String name) {
        return Optional.of(new TlsFile(name, directory.resolve(name)));
    }

    /// The TLS settings of a client that presents the client certificate.
    public ClientTls clientTls() {
        return new ClientTls(Optional.of(directory.resolve("client.crt")),
                Optional.of(directory.resolve("client.key")),
                Optional.of(directory.resolve("ca.crt")), false);
    }
}
