package kv.bench.calls;

import io.grpc.Metadata;
import java.io.IOException;
import java.net.http.HttpClient;
import java.util.List;
import kv.api.spi.client.ClientTls;
import kv.bench.pods.ApiServerConnections;

/// The connections that all clients of a server share. Thread-safe.
///
/// @param login what each gRPC call carries; it is filled between two loads
record Connections(String endpoint, ApiServerConnections grpc, HttpClient http, Metadata login)
        implements AutoCloseable {

    static Connections open(String endpoint) throws IOException {
        return new Connections(endpoint,
                new ApiServerConnections(List.of(endpoint), ClientTls.NONE),
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
                        .proxy(HttpClient.Builder.NO_PROXY).executor(Runnable::run).build(),
                new Metadata());
    }

    @Override
    public void close() {
        grpc.close();
        http.shutdownNow();
    }
}
