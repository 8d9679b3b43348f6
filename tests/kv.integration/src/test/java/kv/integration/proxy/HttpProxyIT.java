package kv.integration.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import kv.integration.program.Await;
import kv.integration.program.RunningProgram;
import kv.integration.program.RunningServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the HTTP proxy: started with `--proxy`, and in place of a member with
/// `--discovery-fallback`.
class HttpProxyIT {

    private final HttpClient http = HttpClient.newHttpClient();

    private CompletableFuture<HttpResponse<String>> get(URI url) {
        return http.sendAsync(HttpRequest.newBuilder(url).build(), BodyHandlers.ofString());
    }

    private String put(URI url, String value) {
        return http.sendAsync(HttpRequest.newBuilder(url)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .PUT(HttpRequest.BodyPublishers.ofString("value=" + value)).build(),
                BodyHandlers.ofString()).join().body();
    }

    /// The server is a member of the full cluster, and also its discovery service.
    @Test
    void replacesAMemberWhoseDiscoveryClusterIsFull(@TempDir Path directory) throws IOException {
        try (RunningServer server = RunningServer.start(directory.resolve("m"), "--enable-v2")) {
            URI token = server.clientUrl().resolve("/v2/keys/discovery/token");
            put(URI.create(token + "/_config/size"), "1");
            put(URI.create(token + "/1234"), "m=" + server.listeners("peer").getFirst());
            Path data = directory.resolve("p");
            try (RunningProgram proxy = RunningProgram.start(
                    "proxy started listening on client requests",
                    "--name", "p", "--data-dir", data.toString(),
                    "--discovery", token.toString(), "--discovery-fallback", "proxy",
                    "--listen-client-urls", "http://127.0.0.1:0",
                    "--listen-peer-urls", "http://127.0.0.1:0")) {
                URI endpoints = proxy.url().resolve("/v2/config/local/proxy");
                Await.until("the proxy knows the member",
                        () -> get(endpoints).join().body().contains("http"));
                URI key = proxy.url().resolve("/v2/keys/a%20b");
                assertTrue(put(key, "1").contains("\"key\":\"/a b\""));
                assertEquals(get(server.clientUrl().resolve("/v2/keys/a%20b")).join().body(),
                        get(key).join().body());
                assertEquals("{\"PeerURLs\":[\"" + server.listeners("peer").getFirst() + "\"]}",
                        Files.readString(data.resolve("proxy/cluster")));
            }
        }
    }
}
