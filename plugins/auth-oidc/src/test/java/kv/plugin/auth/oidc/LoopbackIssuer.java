package kv.plugin.auth.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import kv.transport.tls.TlsContext;
import kv.transport.tls.TlsProtocols;
import kv.transport.tls.TlsSettings;
import kv.transport.tls.file.BadTlsFile;
import kv.transport.tls.file.OwnCertificate;
import kv.transport.tls.file.TlsFile;

/// An OpenID Connect issuer with TLS on a free port. A path without a document gets the status 503.
/// Like kube-apiserver, it has no keys for a client that does not accept their type.
final class LoopbackIssuer implements AutoCloseable {

    static final String DISCOVERY = "/.well-known/openid-configuration";

    final Map<String, String> documents = new ConcurrentHashMap<>();
    /// The lines of the head of each request.
    final List<List<String>> requests = new CopyOnWriteArrayList<>();
    final Path certificate;
    final String url;
    private final ServerSocket port;

    LoopbackIssuer(Path directory) throws IOException, BadTlsFile {
        List<TlsFile> pair = OwnCertificate.files("test", directory, List.of("127.0.0.1"), 1);
        certificate = pair.getFirst().path();
        port = TlsContext.forServer(TlsSettings.selfSigned(pair, TlsProtocols.STANDARD)).current()
                .getServerSocketFactory()
                .createServerSocket(0, 0, InetAddress.getLoopbackAddress());
        url = "https://127.0.0.1:" + port.getLocalPort();
        publishDiscovery(url, url + "/keys");
        Thread.startVirtualThread(this::serve);
    }

    void publishDiscovery(String issuer, String keysUrl) {
        documents.put(DISCOVERY, "{\"issuer\":\"%s\",\"jwks_uri\":\"%s\"}"
                .formatted(issuer, keysUrl));
    }

    void publish(JWK... keys) {
        documents.put("/keys", new JWKSet(List.of(keys)).toString());
    }

    private void serve() {
        while (!port.isClosed()) {
            try (Socket socket = port.accept()) {
                socket.setTcpNoDelay(true);
                List<String> head =
                        new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))
                                .lines().takeWhile(line -> !line.isEmpty()).toList();
                requests.add(head);
                String body = documents.getOrDefault(head.getFirst().split(" ")[1], "");
                boolean unwanted = head.getFirst().contains("/keys") && head.stream()
                        .noneMatch(line -> line.matches("Accept: .*application/jwk-set\\+json.*"));
                int status = unwanted ? 406 : body.isEmpty() ? 503 : 200;
                socket.getOutputStream().write(("HTTP/1.1 " + status
                        + " -\r\nConnection: close\r\nContent-Length: " + body.length()
                        + "\r\n\r\n" + body).getBytes(UTF_8));
            } catch (IOException | RuntimeException _) {
                // the client has refused the certificate, or the port is closed
            }
        }
    }

    @Override
    public void close() throws IOException {
        port.close();
    }
}
