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
import kv.harness.Await;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import kv.harness.RunningProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the HTTP proxy: started with `--proxy`, and in place of a member with
/// `--discovery-fallback`.
@Tag("long")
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
        try (ProcessMember server =
                ProcessMember.kvd(directory.resolve("m")).start("--enable-v2")) {
            URI token = server.clientUrl().resolve("/v2/keys/discovery/token");
            put(URI.create(token + "/_config/size"), "1");
            put(URI.create(token + "/1234"), "m=" + server.peerUrl());
            Path data = directory.resolve("p");
            try (RunningProcess proxy = LinkedImage.BUILT.kvd().start(
                    "--name", "p", "--data-dir", data,
                    "--discovery", token, "--discovery-fallback", "proxy",
                    "--listen-client-urls", "http://127.0.0.1:0",
                    "--listen-peer-urls", "http://127.0.0.1:0")) {
                URI url = proxy.awaitUrl("proxy started listening on client requests");
                URI endpoints = url.resolve("/v2/config/local/proxy");
                Await.until("the proxy knows the member",
                        () -> get(endpoints).join().body().contains("http"));
                URI key = url.resolve("/v2/keys/a%20b");
                assertTrue(put(key, "1").contains("\"key\":\"/a b\""));
                assertEquals(get(server.clientUrl().resolve("/v2/keys/a%20b")).join().body(),
                        get(key).join().body());
                assertEquals("{\"PeerURLs\":[\"" + server.peerUrl() + "\"]}",
                        Files.readString(data.resolve("proxy/cluster")));
            }
        }
    }
}
