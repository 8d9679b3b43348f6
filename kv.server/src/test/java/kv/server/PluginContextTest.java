package kv.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.AwaitedReply;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.ReplyStream;
import kv.api.service.Services;
import kv.api.service.WatchService;
import kv.api.spi.http.HttpHandlerProvider;
import kv.api.spi.plugin.PluginContext;
import kv.testing.FreePorts;
import kv.transport.tls.TlsContext;
import kv.transport.tls.TlsProtocols;
import kv.transport.tls.TlsSettings;
import kv.transport.tls.file.OwnCertificate;
import kv.transport.tls.file.TlsFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Tests the context that an installed plugin gets. The plugin's folder also has kvd's API and
/// protobuf, as Maven's default scope would put them there.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PluginContextTest {

    private TestServer server;
    private List<URI> otherPorts;
    private List<TlsFile> certificate;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        Path plugin = folder.resolve("plugins/probe");
        PluginJars.writePlainJar(plugin.resolve("probe.jar"), HttpHandlerProvider.class,
                ProbePlugin.class);
        PluginJars.addLibrary(plugin.resolve("kv.api.jar"), PluginContext.class);
        PluginJars.addLibrary(plugin.resolve("protobuf.jar"), ByteString.class);
        certificate = OwnCertificate.files("test", folder.resolve("tls"), List.of("127.0.0.1"), 1);
        otherPorts = List.of(URI.create(FreePorts.freeUrl()), URI.create(FreePorts.freeUrl()));
        server = TestServer.start(folder.resolve("data"), "--plugin-dir=" + plugin.getParent(),
                "--listen-client-urls=http://127.0.0.1:0,"
                        + FreePorts.freeUrl().replace("http", "https"),
                "--listen-peer-urls=" + otherPorts.getFirst(),
                "--listen-metrics-urls=" + otherPorts.getLast(), "--bcrypt-cost=4",
                "--cert-file=" + certificate.getFirst().path(),
                "--key-file=" + certificate.getLast().path(),
                "--trusted-ca-file=" + certificate.getFirst().path());
        server.url();
    }

    @AfterAll
    void stop() {
        server.close();
    }

    private static String answer(String response) {
        return response.replaceFirst("(?s).*<(.*)>$", "$1");
    }

    private String ask(String what, String... headers) throws IOException {
        return answer(server.ask("/probe/" + what, "", headers));
    }

    @Test
    void oneHandlerServesAllItsPorts() throws IOException {
        assertEquals("1", ask("created"));
        for (URI port : otherPorts) {
            assertEquals("1", answer(TestServer.ask(port, "/probe/created", "")));
        }
        String metrics = TestServer.ask(otherPorts.getLast(), "/metrics", "");
        assertEquals(1, TestServer.metricSum(metrics, "probe_handlers_total"));
    }

    @Test
    void requestsTasksAndRepliesHaveThePluginsThreadsAndLoader() throws IOException {
        assertEquals("true", ask("loader"));
        assertEquals("kvd-plugin-probe true true", ask("task"));
        assertEquals("kvd-plugin-probe true", ask("reply"));
    }

    @Test
    void theCallerHasItsOwnRights() throws IOException {
        server.ask("/v3/auth/user/add", "{'name':'root','password':'p'}");
        server.ask("/v3/auth/user/add", "{'name':'guest','password':'p'}");
        server.ask("/v3/auth/user/grant", "{'user':'root','role':'root'}");
        server.ask("/v3/auth/enable", "{}");
        try {
            assertEquals("etcdserver: user name is empty", ask("read"));
            assertEquals("etcdserver: user name is empty", ask("reply"));
            assertEquals("etcdserver: permission denied",
                    ask("read", "Authorization: " + token("guest")));
            assertEquals("read", ask("read", "Authorization: Bearer " + token("root")));
        } finally {
            server.ask("/v3/auth/disable", "{}", "Authorization: " + token("root"));
        }
    }

    private String token(String user) throws IOException {
        return server.ask("/v3/auth/authenticate", "{'name':'" + user + "','password':'p'}")
                .replaceFirst("(?s).*'token':'([^']*)'.*", "$1");
    }

    @Test
    void theCallerHasItsCertificate() throws Exception {
        assertEquals("Optional.empty", ask("name"));
        URI secure = server.kvd().clientUrls().getLast().resolve("/probe/name");
        var tls = TlsContext.forClient(TlsSettings.selfSigned(certificate, TlsProtocols.STANDARD));
        for (HttpClient.Version version : HttpClient.Version.values()) {
            try (HttpClient client =
                    HttpClient.newBuilder().version(version).sslContext(tls.renewed()).build()) {
                HttpResponse<String> response = client.send(HttpRequest.newBuilder(secure).build(),
                        HttpResponse.BodyHandlers.ofString());
                assertEquals(version, response.version());
                assertEquals("<Optional[]>", response.body()); // it has no common name
            }
        }
    }

    @Test
    void aWatchWithoutALoopGetsOne() throws InterruptedException {
        Services services = server.kvd().services();
        ByteString key = ByteString.copyFromUtf8("watched");
        var seen = new RecordingStream(new LinkedBlockingQueue<>());
        ClientCall call = ClientCall.unlimited();
        services.find(WatchService.class).orElseThrow().watch(call, seen).next(WatchRequest
                .newBuilder().setCreateRequest(WatchCreateRequest.newBuilder().setKey(key))
                .build());
        assertEquals("0 events on kvd-application", seen.lines().poll(30, TimeUnit.SECONDS));
        services.find(KvService.class).orElseThrow().put(ClientCall.unlimited(),
                PutRequest.newBuilder().setKey(key).build(), new AwaitedReply<>());
        assertEquals("1 events on kvd-application", seen.lines().poll(30, TimeUnit.SECONDS));
        call.cancel();
    }

    private record RecordingStream(BlockingQueue<String> lines)
            implements ReplyStream<WatchResponse> {

        @Override
        public boolean ready() {
            return true;
        }

        @Override
        public void onReady(Runnable action) {
            // always ready
        }

        @Override
        public void next(WatchResponse message) {
            lines.add(message.getEventsCount() + " events on " + Thread.currentThread().getName());
        }

        @Override
        public void complete() {
            lines.add("complete");
        }

        @Override
        public void fail(KvException refusal) {
            lines.add(refusal.toString());
        }
    }
}
