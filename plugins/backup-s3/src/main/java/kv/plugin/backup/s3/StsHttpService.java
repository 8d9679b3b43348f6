package kv.plugin.backup.s3;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpService;
import software.amazon.awssdk.utils.AttributeMap;

/// Gives an [S3HttpClient] to the STS clients that the SDK creates for a web identity or a role.
/// The SDK prefers its own HTTP services, so its module in the image must provide none.
public final class StsHttpService implements SdkHttpService {

    /// The SDK's defaults.
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);

    @Override
    public SdkHttpClient.Builder<?> createHttpClientBuilder() {
        return new ClientBuilder();
    }

    private static final class ClientBuilder implements SdkHttpClient.Builder<ClientBuilder> {

        @Override
        public SdkHttpClient buildWithDefaults(AttributeMap defaults) {
            try {
                return new S3HttpClient(S3Trust.ofSystem(), CONNECT_TIMEOUT, READ_TIMEOUT);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
