package kv.plugin.backup.s3;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import kv.net.HostPort;
import kv.net.HttpProxies;
import kv.net.Url;
import software.amazon.awssdk.http.SystemPropertyTlsKeyManagersProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionFactory;

/// Creates the SDK's connections, each through the proxy that [HttpProxies] chooses. Any thread.
final class S3Connections implements UrlConnectionFactory {

    private final ProxyLogin login = new ProxyLogin();
    private final SSLSocketFactory tlsSockets;
    private final int connectTimeoutMs;
    private final int readTimeoutMs;

    S3Connections(S3Trust trust, Duration connectTimeout, Duration readTimeout) throws IOException {
        connectTimeoutMs = Math.clamp(connectTimeout.toMillis(), 1, Integer.MAX_VALUE);
        readTimeoutMs = Math.clamp(readTimeout.toMillis(), 1, Integer.MAX_VALUE);
        try {
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(SystemPropertyTlsKeyManagersProvider.create().keyManagers(),
                    trust.managers(), null);
            tlsSockets = tls.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot set up TLS: " + e, e);
        }
    }

    @Override
    public HttpURLConnection createConnection(URI url) {
        try {
            HttpURLConnection connection = open(url);
            connection.setConnectTimeout(connectTimeoutMs);
            connection.setReadTimeout(readTimeoutMs);
            if (connection instanceof HttpsURLConnection secure) {
                secure.setSSLSocketFactory(tlsSockets);
            }
            return connection;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private HttpURLConnection open(URI url) throws IOException {
        Optional<Url> proxy = HttpProxies.SYSTEM.forS3(Url.of(url));
        if (proxy.isEmpty()) {
            return (HttpURLConnection) url.toURL().openConnection();
        }
        HostPort address = HttpProxies.address(proxy.get());
        var connection = (HttpURLConnection) url.toURL().openConnection(new Proxy(Proxy.Type.HTTP,
                InetSocketAddress.createUnresolved(address.host(), address.port())));
        login.addTo(connection, proxy.get());
        return connection;
    }
}
