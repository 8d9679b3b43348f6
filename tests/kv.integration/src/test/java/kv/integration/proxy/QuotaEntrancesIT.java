package kv.integration.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import kv.harness.Await;
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import kv.harness.RunningProcess;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A prefix quota holds at a member, a replica, the gRPC proxy and the JSON gateway, and the
/// members report it from its definition to its removal.
@Tag("long")
class QuotaEntrancesIT {
    private static final String REFUSAL = "is exceeded: 1 of 1 keys are used";

    @Test
    void aQuotaHoldsOnEveryPathAndIsReported(@TempDir Path folder) throws Exception {
        try (ProcessMember member = ProcessMember.kvd(folder.resolve("member")).start();
                ProcessMember replica = ProcessMember.kvd(folder.resolve("replica"))) {
            member.rpc().put("a/1", "value");
            member.rpc().put("_kvd/quotas/a/", "{\"keys\":1}");
            member.rpc().put("_kvd/quotas/b/", "nonsense");
            member.stop();
            member.start();
            replica.start("--name=replica", "--replica", "--join", member.clientUrl());
            for (ProcessMember one : List.of(member, replica)) {
                Await.until("the prefix is counted",
                        () -> one.metrics().contains("kvd_prefix_quota_used{"));
            }

            assertRefused(member.etcdctl().run("lock", "a/lock", "true"));
            assertRefused(replica.etcdctl().run("put", "a/2", "value"));
            try (RunningProcess proxy = LinkedImage.BUILT.kvd().start("grpc-proxy", "start",
                    "--listen-addr", "127.0.0.1:0", "--endpoints", member.clientUrl(),
                    "--namespace", "a/")) {
                assertRefused(ServerProgram.etcdctl(proxy.awaitUrl("started gRPC proxy"))
                        .run("put", "2", "value"));
            }
            HttpResponse<String> gateway = post(member, "/v3/kv/put", "{\"key\":\"YS8y\"}");
            assertEquals(429, gateway.statusCode());
            assertContains(gateway.body(), REFUSAL);

            assertContains(post(member, "/kvd/quotas", "{}").body(),
                    "\"used_bytes\":8,\"used_keys\":1,\"refused\":3");
            assertContains(member.metrics(),
                    "kvd_prefix_quota_used{prefix=\"a/\",resource=\"bytes\"} 8");
            assertEquals(1, member.metric("kvd_prefix_quota_invalid_definitions"));
            removeAll(member);
        }
    }

    private static void removeAll(ProcessMember member) throws IOException {
        member.etcdctl().succeed("del", "--prefix", "_kvd/");
        member.rpc().put("a/2", "value");
        assertFalse(member.metrics().contains("prefix=\"a/\""));

        ExternalCommand events =
                LinkedImage.BUILT.kvsh().with("--endpoints", member.clientUrl(), "events");
        Await.until("the removal is an event", () -> events.succeed().contains("was removed"));
        String text = events.succeed();
        for (String event : List.of("A quota was set for a/: 1 key.",
                "An invalid quota was ignored for b/", "The quota of a/ was removed")) {
            assertEquals(1, text.lines().filter(line -> line.contains(event)).count(), text);
        }
    }

    private static HttpResponse<String> post(ProcessMember member, String path, String json)
            throws IOException, InterruptedException {
        try (var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            return http.send(HttpRequest.newBuilder(member.clientUrl().resolve(path))
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(json)).build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }

    private static void assertRefused(CommandResult result) {
        assertContains(result.output(), "ResourceExhausted");
        assertContains(result.output(), REFUSAL);
    }

    private static void assertContains(String text, String part) {
        assertTrue(text.contains(part), text);
    }
}
