package kv.plugin.backup.s3;

import java.io.IOException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import kv.net.HttpProxies;
import kv.net.Url;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;

/// The HTTP client for S3 and STS. It follows kvd's rules for proxies and CAs, and its failures
/// name the setting to check. Any thread.
///
/// The SDK asks the credential services of an instance or a container without this client, and
/// never through a proxy.
final class S3HttpClient implements SdkHttpClient {

    /// With any of these properties, the operator has chosen Java's rules for proxies.
    private static final List<String> JAVA_PROXY_PROPERTIES =
            List.of("http.proxyHost", "https.proxyHost", "http.nonProxyHosts", "socksProxyHost");

    private final Optional<String> javaProxyProperty = JAVA_PROXY_PROPERTIES.stream()
            .filter(name -> System.getProperty(name) != null).findFirst();
    private final S3Trust trust;
    private final SdkHttpClient client;

    S3HttpClient(S3Trust trust, Duration connectTimeout, Duration readTimeout) throws IOException {
        this.trust = trust;
        if (javaProxyProperty.isPresent()) {
            client = UrlConnectionHttpClient.builder().connectionTimeout(connectTimeout)
                    .socketTimeout(readTimeout).tlsTrustManagersProvider(trust::managers).build();
        } else {
            ProxyLogin.allowForTunnels();
            client = UrlConnectionHttpClient.create(
                    new S3Connections(trust, connectTimeout, readTimeout));
        }
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        ExecutableHttpRequest prepared = client.prepareRequest(request);
        return new ExecutableHttpRequest() {
            @Override
            public HttpExecuteResponse call() throws IOException {
                try {
                    return prepared.call();
                } catch (IOException e) {
                    throw advice(e, Url.of(request.httpRequest().getUri()))
                            .map(text -> new IOException(e.getMessage() + "; " + text, e))
                            .orElse(e);
                }
            }

            @Override
            public void abort() {
                prepared.abort();
            }
        };
    }

    private Optional<String> advice(IOException failure, Url target) {
        if (failure.getCause() instanceof CertificateException) {
            return Optional.of("the certificate must be valid for " + target.host() + ", and "
                    + trust.advice());
        }
        return javaProxyProperty.map(name -> "check the Java property " + name)
                .or(() -> HttpProxies.SYSTEM.forS3(target)
                        .map(proxy -> HttpProxies.SYSTEM.advice(proxy, target)));
    }

    @Override
    public String clientName() {
        return client.clientName();
    }

    @Override
    public void close() {
        client.close();
    }
}
