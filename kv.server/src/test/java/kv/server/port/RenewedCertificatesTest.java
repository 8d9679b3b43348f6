package kv.server.port;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLHandshakeException;
import kv.testing.Polling;
import kv.transport.tls.TlsContext;
import kv.transport.tls.TlsProtocols;
import kv.transport.tls.TlsSettings;
import kv.transport.tls.file.OwnCertificate;
import kv.transport.tls.file.TlsFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests that Java's HTTP client, which keeps its TLS context, uses replaced files.
class RenewedCertificatesTest {

    private static final String RESPONSE =
            "HTTP/1.1 200 OK\r\nContent-Length: 5\r\nConnection: close\r\n\r\nhello";

    @TempDir
    private Path directory;

    private List<TlsFile> certificate(String name) throws IOException {
        return OwnCertificate.files("--auto-tls", directory.resolve(name), List.of("127.0.0.1"), 1);
    }

    private static void serve(ServerSocket server) {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                client.getInputStream().read();
                client.getOutputStream().write(RESPONSE.getBytes(StandardCharsets.US_ASCII));
            } catch (IOException e) {
                // The client has refused the certificate, or the test is over.
            }
        }
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void areUsedByTheHttpClient() throws Exception {
        List<TlsFile> own = certificate("server");
        Path trusted = Files.copy(certificate("other").getFirst().path(), directory.resolve("ca"));
        TlsContext context = TlsContext.forClient(new TlsSettings(Optional.empty(),
                Optional.empty(), Optional.of(new TlsFile("--trusted-ca-file", trusted)),
                Optional.empty(), Set.of(), Set.of(), false, TlsProtocols.STANDARD));
        try (ServerSocket server = TlsContext.forServer(
                        TlsSettings.selfSigned(own, TlsProtocols.STANDARD))
                .current().getServerSocketFactory()
                .createServerSocket(0, 1, InetAddress.getLoopbackAddress());
                HttpClient client = HttpClient.newBuilder().sslContext(context.renewed()).build()) {
            Thread.ofVirtual().start(() -> serve(server));
            HttpRequest request = HttpRequest.newBuilder(
                    URI.create("https://127.0.0.1:" + server.getLocalPort())).build();
            assertThrows(SSLHandshakeException.class,
                    () -> client.send(request, BodyHandlers.ofString()));
            BooleanSupplier replaced = context.outdated();
            Files.copy(own.getFirst().path(), trusted, StandardCopyOption.REPLACE_EXISTING);
            Polling.await(replaced::getAsBoolean);
            assertEquals("hello", client.send(request, BodyHandlers.ofString()).body());
        }
    }
}
