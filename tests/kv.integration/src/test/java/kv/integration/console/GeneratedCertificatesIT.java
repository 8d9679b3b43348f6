package kv.integration.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import java.net.http.HttpClient;
import java.nio.file.Path;
import kv.harness.Await;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.testing.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests the console of a cluster with `--auto-tls`, whose members it cannot verify.
@Tag("long")
@Timeout(180)
class GeneratedCertificatesIT {

    @Test
    void showsAllMembersAndSendsTheLoginOnlyToItsOwn(@TempDir Path folder) throws Exception {
        try (var cluster = ProcessCluster.ofThree(folder, "--auto-tls", "--bcrypt-cost=4");
                HttpClient http = HttpClient.newHttpClient()) {
            for (ProcessMember member : cluster.members()) {
                String url = FreePorts.freeUrl().replace("http:", "https:");
                member.with("--listen-client-urls=" + member.clientUrl() + "," + url,
                        "--advertise-client-urls=" + url);
            }
            cluster.member(1).with("--listen-admin-urls=http://127.0.0.1:0");
            cluster.start();
            var console = new ConsoleClient(http, cluster.member(1).consoleUrl(), "");
            awaitAllMembers(console);

            console.enableUsers();
            console.change("login", "{'name':'root','password':'root-password'}");
            awaitAllMembers(console);
            String clients = console.get("clients").body();
            assertEquals(2, clients.split("so it gets no login", -1).length - 1, clients);
        }
    }

    private static void awaitAllMembers(ConsoleClient console) throws Exception {
        Await.until("the cluster is healthy",
                () -> console.get("status").body().contains("Healthy. 3 members"));
        for (JsonElement member
                : ConsoleClient.json(console.get("status")).getAsJsonArray("members")) {
            assertTrue(member.getAsJsonObject().has("dbBytes"), member.toString());
        }
    }
}
