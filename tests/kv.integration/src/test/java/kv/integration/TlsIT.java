package kv.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.HexFormat;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Tests TLS with certificates that the member generates itself.
class TlsIT {

    @TempDir
    private static Path directory;

    @AutoClose
    private static ProcessMember server;
    private static URI url;
    private static Path certificate;

    @BeforeAll
    static void startServer() throws IOException {
        Path data = directory.resolve("data");
        server = ProcessMember.kvd(data).start(
                "--listen-client-urls=https://127.0.0.1:0",
                "--advertise-client-urls=https://127.0.0.1:0",
                "--auto-tls",
                "--listen-peer-urls=https://127.0.0.1:0",
                "--initial-advertise-peer-urls=https://127.0.0.1:0",
                "--initial-cluster=default=https://127.0.0.1:0",
                "--peer-auto-tls");
        url = server.process().listeners("client").getFirst();
        certificate = data.resolve("fixtures/client/cert.pem");
    }

    @Test
    void servesHttp() throws Exception {
        assertEquals("https", url.getScheme());
        try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
                .sslContext(trust()).build()) {
            String health = client.send(HttpRequest.newBuilder(url.resolve("/health")).build(),
                    HttpResponse.BodyHandlers.ofString()).body();
            assertTrue(health.contains("\"health\":\"true\""), health);
        }
    }

    private static SSLContext trust() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        try (InputStream file = Files.newInputStream(certificate)) {
            store.setCertificateEntry("own",
                    CertificateFactory.getInstance("X.509").generateCertificate(file));
        }
        var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, factory.getTrustManagers(), null);
        return context;
    }

    @Test
    void servesTheShell() throws Exception {
        assertEquals("OK", kvsh("--cacert=" + certificate, "put", "a", "1"));
        assertEquals("a\n1", kvsh("--insecure-skip-tls-verify", "get", "a"));
        String refusal = kvsh("get", "a");
        assertTrue(refusal.contains("(Issuer), which is not among the authorities"), refusal);
    }

    @Test
    @Tag("slow")
    @EnabledOnOs(OS.LINUX)
    void prefersTheHybridForCertificatesWithBoringSsl() throws IOException {
        String any = "https://127.0.0.1:0";
        Path key = certificate.resolveSibling("key.pem");
        try (ProcessMember member = ProcessMember.kvd(directory.resolve("hybrid")).start(
                "--tls-provider=boringssl", "--listen-client-urls=" + any,
                "--advertise-client-urls=" + any, "--listen-peer-urls=" + any,
                "--initial-advertise-peer-urls=" + any, "--initial-cluster=default=" + any,
                "--cert-file=" + certificate, "--key-file=" + key,
                "--trusted-ca-file=" + certificate, "--peer-cert-file=" + certificate,
                "--peer-key-file=" + key, "--peer-trusted-ca-file=" + certificate)) {
            for (String port : List.of("client", "peer")) {
                String retry = offerHybridAndX25519(member.process().listeners(port).getFirst());
                assertTrue(retry.contains("0033000211ec"), port + ": " + retry);
            }
        }
    }

    /// Sends a hello without a key share, and returns the server's request for one, in hex.
    private static String offerHybridAndX25519(URI port) throws IOException {
        try (var socket = new Socket(port.getHost(), port.getPort())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(HexFormat.of().parseHex(
                    "160301004e" + "0100004a" + "0303" + "01".repeat(32) // headers, random number
                    + "00" + "00021301" + "0100" + "001f" // session, suite, compression, length
                    + "002b0003020304" // TLS 1.3
                    + "000a0006000411ec001d" // the groups
                    + "000d000400020403" // ECDSA
                    + "003300020000")); // no key share
            InputStream in = socket.getInputStream();
            in.skipNBytes(3);
            return HexFormat.of().formatHex(in.readNBytes(in.read() << 8 | in.read()));
        }
    }

    private static String kvsh(Object... arguments) throws IOException {
        return LinkedImage.BUILT.kvsh().with("--endpoints", url, "--command-timeout=30s")
                .run(arguments).output().strip();
    }
}
