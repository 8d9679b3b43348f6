package kv.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.regex.Pattern;
import kv.api.spi.audit.AuditProvider;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.PemCertificate;
import kv.harness.PluginJar;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Blocks the outputs and the reloadable files of a member on one processor, one after the other,
/// and releases none. A named pipe stands for a reader that has stopped or a volume that hangs.
/// After each blocked file, all connections between the two members break, and a new client must be
/// able to write, which needs both members.
@Tag("long")
@Timeout(300)
class BlockedFilesIT {

    private static final List<String> OUTPUTS = List.of("stderr", "log", "audit");
    /// The flags of the TLS files. Each key is blocked before its certificate, because the member
    /// reads a key only after it has read the certificate.
    private static final List<String> TLS_FILES = List.of("client-crl-file", "trusted-ca-file",
            "key-file", "cert-file", "peer-crl-file", "peer-trusted-ca-file", "peer-key-file",
            "peer-cert-file");
    private static final String KEY = "{'key':'YQ=='}";
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2L * Await.TIMEOUT_FACTOR);
    private static final int SIGTERM_EXIT_CODE = 143;

    private final Deque<AutoCloseable> opened = new ConcurrentLinkedDeque<>();
    @TempDir
    private Path folder;
    private PemCertificate certificate;
    private ProcessMember member;
    private List<TcpRelay> relays;
    private HttpClient client;
    private String token = "";

    @AfterEach
    void release() throws Exception {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    @Test
    void aMemberServesReplicatesAndStopsWhileItsOutputsAndFilesHang() throws Exception {
        start();
        logIn();
        for (String output : OUTPUTS) {
            fillPipe(output);
            requireService(output);
        }
        requireCountedLosses();
        for (String name : TLS_FILES) {
            requireServiceWhileReading(name, () -> { });
        }
        requireServiceWhileReading("token-key", () -> { });
        requireServiceWhileReading("oidc-token", this::presentTokenOfIssuer);

        assertEquals(SIGTERM_EXIT_CODE, member.stop());
        assertTrue(member.log().contains("closed etcd server"), member.process()::tail);
    }

    @Test
    void aRefusedStartEndsWhileStandardErrorHangs() throws IOException {
        openPipe("stderr");
        fillPipe("stderr");
        assertEquals(1, ProcessMember.kvd(file("data")).launchedBy(this::withErrorsInPipe)
                .runUntilExit("--heartbeat-interval=5000").exitCode());
        assertEquals(1,
                withErrorsInPipe(ExternalCommand.of(ServerProgram.KVD.path(), "gateway", "start"))
                        .run("--listen-addr=127.0.0.1:65536").exitCode());
    }

    private ExternalCommand withErrorsInPipe(ExternalCommand command) {
        return command.wrappedBy("sh", "-c", "exec \"$@\" 2>\"$0\"", file("stderr"));
    }

    /// Creates a named pipe, which the test keeps open but neither reads nor writes.
    private Path openPipe(String name) throws IOException {
        ExternalCommand.of("mkfifo", file(name)).succeed();
        closeLater(new RandomAccessFile(file(name).toFile(), "rw"));
        return file(name);
    }

    private void fillPipe(String pipe) throws IOException {
        ExternalCommand.of("dd", "if=/dev/zero", "of=" + file(pipe), "oflag=nonblock").run();
    }

    private Path file(String name) {
        return folder.resolve(name);
    }

    private <T extends AutoCloseable> T closeLater(T resource) {
        opened.push(resource);
        return resource;
    }

    private void start() throws IOException, GeneralSecurityException {
        certificate = PemCertificate.selfSigned(file("own.pem"), "/O=kvd");
        ProcessCluster cluster =
                closeLater(new ProcessCluster(folder, "--bcrypt-cost=4").add(2, ServerProgram.KVD));
        member = cluster.member(1).withTls(certificate);
        ProcessMember peer = cluster.member(2).withTls(certificate);
        relays = List.of(closeLater(new TcpRelay(member.peerListenUrl())),
                closeLater(new TcpRelay(peer.peerListenUrl())));
        member.advertise(relays.getFirst().url());
        peer.advertise(relays.getLast().url());
        addOutputs();
        addFiles();
        member.with("--plugin-option=reader.file=" + openPipe("plugin-file"),
                "--plugin-dir=" + PluginJar.createIn(
                        file("plugins"), AuditProvider.class, BlockedReaderPlugin.class));
        String processor = Files.readString(Path.of("/proc/self/status"))
                .replaceFirst("(?s).*Cpus_allowed_list:\\s*(\\d+).*", "$1");
        Path taskset = ExternalProgram.require("taskset", "util-linux");
        member.launchedBy(command -> withErrorsInPipe(command).wrappedBy(taskset, "-c", processor));
        cluster.start();
        connect();
    }

    /// Sends the logs and the audit to pipes, and traces to a collector that never responds.
    /// Standard output stays a regular file.
    private void addOutputs() throws IOException {
        for (String output : OUTPUTS) {
            openPipe(output);
        }
        var collector = closeLater(new ServerSocket(0, 0, InetAddress.getLoopbackAddress()));
        member.with("--log-outputs=stderr," + file("log") + ",stdout",
                "--warning-apply-duration=1ns", "--warning-unary-request-duration=1ns",
                "--audit-writes", "--audit-file", file("audit"),
                "--enable-distributed-tracing", "--distributed-tracing-sampling-rate=1000000",
                "--distributed-tracing-address=127.0.0.1:" + collector.getLocalPort());
    }

    private void addFiles() throws IOException {
        ExternalCommand.script("""
                printf '[ca]\\ndefault_ca=c\\n[c]\\ndatabase=index\\ndefault_md=sha256\\n' >ca.conf
                : >index
                openssl ca -config ca.conf -cert own.pem -keyfile own.key -gencrl -crldays 1 \\
                    -out own.crl""").inDirectory(folder).succeed();
        for (String flag : TLS_FILES) {
            String source = flag.contains("crl") ? "crl" : flag.contains("key") ? "key" : "pem";
            member.with("--" + flag, Files.copy(file("own." + source), file(flag)));
        }
        member.with("--auth-token=jwt,sign-method=HS256,priv-key="
                        + Files.writeString(file("token-key"), "a secret"),
                "--plugin-option=oidc.issuer=" + member.peerUrl(),
                "--plugin-option=oidc.audiences=kvd",
                "--plugin-option=oidc.ca-file=" + certificate.file(),
                "--plugin-option=oidc.token-file=" + Files.writeString(file("oidc-token"), "t"));
    }

    /// Replaces the client, so that the next request needs a handshake.
    private void connect() throws IOException, GeneralSecurityException {
        client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
                .sslContext(certificate.sslContext()).build();
        closeLater(client::shutdownNow);
    }

    /// @param json the body of a POST request; empty for a GET request
    /// @return the body of the response; empty if the request fails
    private CompletableFuture<String> send(String path, String json, String login) {
        var request =
                HttpRequest.newBuilder(member.clientUrl().resolve(path)).timeout(REQUEST_TIMEOUT);
        if (!json.isEmpty()) {
            request.POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')));
        }
        if (!login.isEmpty()) {
            request.header("Authorization", login);
        }
        return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).handle(
                (response, failure) -> failure == null && response.statusCode() == 200
                        ? response.body() : "");
    }

    /// Repeats a request until it succeeds, because a broken connection may lose a proposal.
    private String sendUntilServed(String path, String json, String when) throws IOException {
        var body = new StringBuilder();
        member.process().await(path + " is served " + when,
                () -> !body.append(send(path, json, token).join()).isEmpty());
        return body.toString();
    }

    private void logIn() throws IOException {
        String root = "{'name':'root','password':'p'}";
        // Only the final login is checked, because a step that has already taken effect is refused
        // when it is repeated.
        member.process().await("root can log in", () -> {
            send("/v3/auth/user/add", root, "").join();
            send("/v3/auth/user/grant", "{'user':'root','role':'root'}", "").join();
            send("/v3/auth/enable", "{}", "").join();
            return !send("/v3/auth/authenticate", root, "").join().isEmpty();
        });
        token = JsonParser.parseString(sendUntilServed("/v3/auth/authenticate", root, "at first"))
                .getAsJsonObject().get("token").getAsString();
    }

    private void requireService(String blocked) throws IOException, GeneralSecurityException {
        for (TcpRelay relay : relays) {
            relay.disconnect();
        }
        connect();
        String when = "while " + blocked + " hangs";
        // Waits for the peer, so that the put is seldom lost.
        sendUntilServed("/v3/kv/range", KEY, when);
        sendUntilServed("/v3/kv/put", KEY, when);
        sendUntilServed("/metrics", "", when);
        sendUntilServed("/kvd/limits", "", when);
    }

    private void requireCountedLosses() throws IOException {
        List<Pattern> counts = List.of("kvd_log_lost_records_total.output=\"stderr\".",
                "kvd_log_lost_records_total.output=\"/.*\".", "kvd_audit_lost_records_total.*")
                .stream().map(name -> Pattern.compile("(?m)^" + name + " [1-9]")).toList();
        // Long keys that must be escaped make long records, so the queues are soon full.
        String deletions = String.join(",", Collections.nCopies(8,
                "{'request_delete_range':{'key':'" + "AQEB".repeat(340) + "'}}"));
        String txn = "{'success':[" + deletions + "],'failure':[" + deletions + "]}";
        member.process().await("each blocked output has counted a loss", () -> {
            for (int i = 0; i < 10; i++) {
                send("/v3/kv/txn", txn, token).join();
            }
            String metrics = sendUntilServed("/metrics", "", "while the queues fill");
            assertTrue(metrics.contains("kvd_log_lost_records_total{output=\"stdout\"} 0"));
            return counts.stream().allMatch(count -> count.matcher(metrics).find());
        });
    }

    /// Puts a pipe in place of a file, and waits until the member reads it.
    ///
    /// @param trigger an action that makes the member read the file
    private void requireServiceWhileReading(String name, Runnable trigger)
            throws IOException, GeneralSecurityException {
        ExternalCommand.of("mkfifo", file("pipe")).succeed();
        Files.move(file("pipe"), file(name), StandardCopyOption.ATOMIC_MOVE);
        // Opening a pipe for writing blocks until the member opens it for reading.
        CompletableFuture<Void> read = CompletableFuture.runAsync(() -> {
            try {
                closeLater(Files.newOutputStream(file(name), StandardOpenOption.WRITE));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }, Thread.ofPlatform().daemon()::start);
        member.process().await("the member reads " + name, () -> {
            trigger.run();
            return read.isDone();
        });
        read.join();
        requireService(name);
    }

    /// Sends a JWT with an unknown signing key. The `oidc` plugin then fetches the issuer's keys,
    /// for which it reads its token file.
    private void presentTokenOfIssuer() {
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        String claims = "{\"iss\":\"" + member.peerUrl() + "\"}";
        send("/v3/kv/range", KEY,
                base64.encodeToString("{\"alg\":\"RS256\"}".getBytes(StandardCharsets.UTF_8)) + "."
                + base64.encodeToString(claims.getBytes(StandardCharsets.UTF_8)) + ".AAAA").join();
    }
}
