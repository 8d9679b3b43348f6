package kv.integration.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.grpc.ManagedChannel;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import kv.api.spi.authentication.AuthenticatorProvider;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.PemCertificate;
import kv.harness.PluginJar;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.RunningProcess;
import kv.harness.ServerProgram;

/// The members of [AccessModelIT] with all their entrances, a gRPC proxy and a certificate
/// authority. Writes go to the first member, and the clients use the last. Used by one thread.
final class ModelCluster implements AutoCloseable {

    private static final String HOST = "IP:127.0.0.1";

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Path folder;
    private final PemCertificate authority;
    private final ProcessCluster cluster;
    private final List<ManagedChannel> channels = new ArrayList<>();
    private final Map<String, JsonTransport> certified = new HashMap<>();
    private RunningProcess proxy;

    /// @param signedTokens whether the members issue JWTs instead of simple tokens
    ModelCluster(Path folder, int members, boolean signedTokens) throws IOException {
        this.folder = folder;
        authority = PemCertificate.authority(folder.resolve("ca.pem"), PemCertificate.Algorithm.EC);
        PemCertificate own = authority.issue("member.pem", "/CN=member", HOST);
        Files.writeString(folder.resolve("index"), "");
        Files.writeString(folder.resolve("ca.cnf"), "[ca]\ndefault_ca=ca\ndatabase=index\n"
                + "default_md=sha256\ncertificate=ca.pem\nprivate_key=ca.key\n");
        publishRevocations();
        Path key = Files.writeString(folder.resolve("jwt.key"), AccessTable.JWT_SECRET);
        cluster = new ProcessCluster(folder, "--storage-engine=heap", "--enable-v2",
                "--listen-admin-urls=http://127.0.0.1:0", "--bcrypt-cost=4", "--client-cert-auth",
                "--cert-file", own.file(), "--key-file", own.keyFile(),
                "--trusted-ca-file", authority.file(), "--client-crl-file", folder.resolve("crl"),
                "--auth-token", signedTokens ? "jwt,sign-method=HS256,priv-key=" + key : "simple",
                "--plugin-dir", PluginJar.createIn(
                        folder.resolve("plugins"), AuthenticatorProvider.class, TokenPlugin.class))
                .add(members, ServerProgram.KVD);
    }

    /// Starts the processes.
    ///
    /// @return the entrances of the v3 API that take tokens, by their names
    Map<String, JsonTransport> start() throws IOException {
        for (ProcessMember member : cluster.members()) {
            member.with("--listen-client-urls", member.clientUrl() + ",https://127.0.0.1:0");
        }
        cluster.start();
        proxy = LinkedImage.BUILT.kvd().start("grpc-proxy", "start", "--listen-addr=127.0.0.1:0",
                "--endpoints=" + reading().clientUrl());
        var web = new HttpEntrances(http, reading().clientUrl());
        return Map.of("gRPC", connect(reading().clientUrl()),
                "gRPC proxy", connect(proxy.awaitUrl("started gRPC proxy")),
                "JSON", JsonTransport.overHttp(web), "WebSocket", JsonTransport.overWebSocket(web));
    }

    HttpClient http() {
        return http;
    }

    ProcessMember writing() {
        return cluster.members().getFirst();
    }

    ProcessMember reading() {
        return cluster.members().getLast();
    }

    JsonTransport connect(URI server) {
        return use(NettyChannelBuilder.forAddress(server.getHost(), server.getPort())
                .usePlaintext());
    }

    private JsonTransport use(NettyChannelBuilder channel) {
        channels.add(channel.build());
        return JsonTransport.overGrpc(channels.getLast());
    }

    /// Returns the gRPC client with a certificate, which is issued at its first use.
    JsonTransport withCertificate(String name, String user) throws IOException {
        if (!certified.containsKey(name)) {
            PemCertificate own = authority.issue(name + ".pem", "/CN=" + user, HOST);
            URI url = reading().process().listeners("client").stream()
                    .filter(one -> one.getScheme().equals("https")).findFirst().orElseThrow();
            certified.put(name, use(NettyChannelBuilder.forAddress(url.getHost(), url.getPort())
                    .sslContext(GrpcSslContexts.forClient().trustManager(authority.file().toFile())
                            .keyManager(own.file().toFile(), own.keyFile().toFile()).build())));
        }
        return certified.get(name);
    }

    /// Adds a certificate to the revocation list, which the members then read by themselves.
    void revoke(String name) throws IOException {
        ExternalCommand.of("openssl", "ca", "-config", "ca.cnf", "-revoke", name + ".pem")
                .inDirectory(folder).succeed();
        publishRevocations();
    }

    private void publishRevocations() throws IOException {
        ExternalCommand.script(
                "openssl ca -config ca.cnf -gencrl -crldays 1 -out next && mv next crl")
                .inDirectory(folder).succeed();
    }

    /// Makes a unary call, and returns its response or its error.
    static String call(JsonTransport through, String method, Map<String, ?> request, String token) {
        var first = new CompletableFuture<String>();
        through.start("etcdserverpb." + method, new Gson().toJson(request), token, first::complete);
        return first.join();
    }

    /// Parses the response of a call that must have succeeded.
    static JsonObject success(String response) {
        assertTrue(response.startsWith("{"), response);
        return JsonParser.parseString(response).getAsJsonObject();
    }

    static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    /// The errors that the members have logged.
    String errors() {
        return cluster.members().stream().flatMap(member -> member.log().lines())
                .filter(line -> line.contains("\"level\":\"error\""))
                .collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        http.shutdownNow();
        channels.forEach(ManagedChannel::shutdownNow);
        if (proxy != null) {
            proxy.kill();
        }
        cluster.close();
    }
}
