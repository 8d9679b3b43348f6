package kv.integration.v2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import kv.harness.ExternalCommand;
import kv.harness.HostedMember;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the v2 API of a server that is started with `--enable-v2`.
class V2ApiIT {

    private static final String ROOT = "Basic " + Base64.getEncoder().encodeToString(
            "root:secret".getBytes(StandardCharsets.UTF_8));

    private final HttpClient http = HttpClient.newHttpClient();

    private CompletableFuture<HttpResponse<String>> send(URI url, String form, String user) {
        HttpRequest.Builder request = HttpRequest.newBuilder(url).header("Authorization", user);
        if (!form.isEmpty()) {
            request.header("Content-Type", "application/x-www-form-urlencoded")
                    .PUT(HttpRequest.BodyPublishers.ofString(form));
        }
        return http.sendAsync(request.build(), BodyHandlers.ofString());
    }

    @Test
    void servesKeysAndExpiresThem(@TempDir Path directory) throws IOException {
        try (HostedMember server = HostedMember.start(directory, "--enable-v2")) {
            URI key = server.clientUrl().resolve("/v2/keys/dir/a");
            HttpResponse<String> put = send(key, "value=1&ttl=1", "none").join();
            assertEquals(201, put.statusCode());
            assertEquals("4", put.headers().firstValue("X-Etcd-Index").orElseThrow());
            String expired = send(URI.create(key + "?wait=true&waitIndex=5"), "", "none")
                    .join().body();
            assertTrue(expired.startsWith("{\"action\":\"expire\",\"node\":{\"key\":\"/dir/a\""),
                    expired);

            ExternalCommand etcdctl = ServerProgram.etcdctl(server.clientUrl());
            assertEquals(0, etcdctl.run("user", "add", "root:secret").exitCode());
            assertEquals(0, etcdctl.run("user", "grant-role", "root", "root").exitCode());
            assertEquals(0, etcdctl.run("auth", "enable").exitCode());
            assertEquals(401, send(key, "value=2", "none").join().statusCode());
            assertEquals(201, send(key, "value=2", ROOT).join().statusCode());
        }
    }
}
