package kv.integration.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Collectors;
import kv.harness.Await;
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.RunningProcess;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `kvd grpc-proxy start` in front of a cluster with three members.
@Tag("long")
class GrpcProxyIT {

    private static String page(URI url) throws IOException {
        try (InputStream in = url.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void servesClientsWhileAMemberIsDown(@TempDir Path directory) throws IOException {
        try (ProcessCluster cluster = ProcessCluster.ofThree(directory).start()) {
            String endpoints = cluster.members().stream()
                    .map(member -> member.clientUrl().toString()).collect(Collectors.joining(","));
            try (RunningProcess proxy = LinkedImage.BUILT.kvd().start("grpc-proxy", "start",
                    "--listen-addr", "127.0.0.1:0", "--endpoints", endpoints,
                    "--namespace", "app/")) {
                use(proxy.awaitUrl("started gRPC proxy"), cluster.member(2).etcdctl(),
                        cluster.member(1));
            }
        }
    }

    /// Sends requests through the proxy while a member is killed.
    ///
    /// @param direct sends requests to a member that keeps running
    /// @param victim the member that is killed
    private static void use(URI proxy, ExternalCommand direct, ProcessMember victim)
            throws IOException {
        ExternalCommand etcdctl = ServerProgram.etcdctl(proxy);
        assertEquals(new CommandResult(0, "OK\n", ""), etcdctl.run("put", "key", "1"));
        assertEquals(new CommandResult(0, "app/key\n1\n", ""), direct.run("get", "app/key"));
        victim.kill();
        Await.until("the others have a leader", () ->
                etcdctl.run("put", "key", "2").exitCode() == 0);
        for (int i = 0; i < 6; i++) { // each member would have its turn
            assertEquals(new CommandResult(0, "key\n2\n", ""), etcdctl.run("get", "key"));
        }
        assertEquals("{\"health\":\"true\",\"reason\":\"\"}", page(proxy.resolve("/health")));
        assertTrue(page(proxy.resolve("/proxy/metrics"))
                .contains("etcd_grpc_proxy_cache_keys_total"));
    }
}
