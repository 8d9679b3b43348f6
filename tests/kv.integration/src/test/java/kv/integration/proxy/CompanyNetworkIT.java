package kv.integration.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.PemCertificate;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests outgoing HTTP with a proxy and a private CA. All servers are on loopback. Java knows only
/// the names in the test's hosts file, and the SDK's use of instance metadata is off.
@Tag("long")
class CompanyNetworkIT {

    private static final String LOGIN = "Basic "
            + Base64.getEncoder().encodeToString("ann:p@ss".getBytes(StandardCharsets.UTF_8));

    /// The headers of each request that has reached the bucket.
    private final List<String> bucketRequests = new CopyOnWriteArrayList<>();
    @TempDir
    private Path folder;
    private HttpsServer secure;
    private HttpServer plain;
    private LoopbackProxy proxy;
    private String proxyAddress;
    private String endpoint;

    @BeforeEach
    void start() throws IOException, GeneralSecurityException {
        var ca = PemCertificate.authority(folder.resolve("ca.pem"), PemCertificate.Algorithm.EC);
        var anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        secure = HttpsServer.create(anyPort, 0, "/", this::serve);
        secure.setHttpsConfigurator(new HttpsConfigurator(
                ca.issue("server.pem", "/CN=server", "DNS:*.corp.test").sslContext()));
        secure.start();
        plain = HttpServer.create(anyPort, 0, "/", this::serve);
        plain.start();
        proxy = new LoopbackProxy(secure.getAddress().getPort(), plain.getAddress().getPort());
        proxyAddress = "127.0.0.1:" + proxy.port();
        endpoint = "https://s3.corp.test:" + secure.getAddress().getPort();
        Files.writeString(folder.resolve("hosts"), "127.0.0.1 s3.corp.test role.corp.test\n");
        Files.writeString(folder.resolve("bundle"), "-----BEGIN CERTIFICATE-----\nAAAA\n"
                + "-----END CERTIFICATE-----\n" + Files.readString(ca.file()));
    }

    @AfterEach
    void stop() throws IOException {
        proxy.close();
        secure.stop(0);
        plain.stop(0);
    }

    @Test
    void s3TakesEitherVariableUnlessItsDomainIsExcepted() throws IOException {
        for (String variable : List.of("HTTPS_PROXY", "HTTP_PROXY")) {
            assertReached(kvd("").withEnv(variable, proxyAddress));
            assertEquals(1, proxy.requests.size(), variable);
        }
        assertReached(kvd("").withEnv("HTTP_PROXY", "http://" + proxyAddress)
                .withEnv("NO_PROXY", "corp.test"));
        assertEquals(List.of(), proxy.requests);
    }

    @Test
    void s3TakesJavasProperties() throws IOException {
        assertReached(kvd("-Dhttp.proxyHost=127.0.0.1 -Dhttp.proxyPort=" + proxy.port()));
        assertEquals(1, proxy.requests.size());
        assertRefused("trustAnchors", kvd("-Djavax.net.ssl.trustStore=NONE"));
    }

    @Test
    void onlyTheProxyGetsItsPassword() throws IOException {
        proxy.requiredLogin = LOGIN;
        assertReached(kvd("").withEnv("HTTPS_PROXY", "ann:p%40ss@" + proxyAddress));
        assertFalse(bucketRequests.toString().contains(LOGIN));
        assertRefused("the proxy " + proxyAddress + " in HTTPS_PROXY",
                kvd("").withEnv("HTTPS_PROXY", "ann:wrong@" + proxyAddress));
        assertEquals(1, proxy.requests.stream().filter(head -> head.contains("Basic")).count());
        endpoint = "http://only-behind-proxy.test";
        assertReached(kvd("").withEnv("HTTP_PROXY", "ann:p%40ss@" + proxyAddress));
    }

    @Test
    void aRefusedCertificateNamesTheSetting() throws IOException {
        assertRefused("s3.ca-file=FILE", kvd("").withEnv("SSL_CERT_FILE", folder.resolve("none")));
        Path other = PemCertificate.selfSigned(folder.resolve("other.pem"), "/CN=other").file();
        assertRefused("s3.ca-file " + other,
                kvd("").with("--plugin-option", "s3.ca-file=" + other));
        endpoint = "https://other.test";
        assertRefused("other.test", kvd("").withEnv("HTTPS_PROXY", proxyAddress));
    }

    @Test
    void stsFollowsTheSameRules() throws IOException {
        proxy.requiredLogin = LOGIN;
        assertReached(kvd("").withEnv("AWS_ACCESS_KEY_ID", "")
                .withEnv("HTTPS_PROXY", "ann:p%40ss@" + proxyAddress)
                .withEnv("AWS_ENDPOINT_URL_STS", "https://sts.corp.test")
                .withEnv("AWS_ROLE_ARN", "arn:aws:iam::1:role/backup")
                .withEnv("AWS_WEB_IDENTITY_TOKEN_FILE",
                        Files.writeString(folder.resolve("token"), "token")));
        assertTrue(proxy.requests.getFirst().startsWith("CONNECT sts.corp.test:443"));
        assertTrue(bucketRequests.getFirst().contains("Credential=assumed/"));
    }

    @Test
    void theCredentialServiceOfAContainerGetsNoProxy() throws IOException {
        assertReached(kvd("").withEnv("AWS_ACCESS_KEY_ID", "").withEnv("HTTP_PROXY", proxyAddress)
                .withEnv("AWS_CONTAINER_CREDENTIALS_FULL_URI",
                        "http://role.corp.test:" + plain.getAddress().getPort() + "/role"));
        assertTrue(bucketRequests.getFirst().contains("Credential=container/"));
        assertFalse(proxy.requests.toString().contains("role.corp.test"));
    }

    @Test
    void kvshNamesTheProxyThatRefuses() throws IOException {
        proxy.requiredLogin = LOGIN;
        String output = LinkedImage.BUILT.kvsh().withoutEnv("(?i).*_proxy")
                .withEnv("HTTPS_PROXY", proxyAddress)
                .run("--endpoints=m1.corp.test:2379", "get", "a").output();
        assertTrue(output.contains("in HTTPS_PROXY, or list m1.corp.test in NO_PROXY"), output);
    }

    @Test
    void aMemberNamesTheProxyThatRefusesItsIssuer() throws IOException {
        proxy.requiredLogin = LOGIN;
        try (ProcessMember member = ProcessMember.kvd(folder.resolve("m")).launchedBy(
                kvd -> kvd.withoutEnv("(?i).*_proxy").withEnv("HTTPS_PROXY", proxyAddress))) {
            member.start("--plugin-option=oidc.issuer=https://id.corp.test",
                    "--plugin-option=oidc.audiences=kvd");
            member.process().awaitLine("in HTTPS_PROXY, or list id.corp.test in NO_PROXY");
        }
    }

    private ExternalCommand kvd(String jvmOptions) {
        return LinkedImage.BUILT.kvd().withoutEnv("(?i)AWS_.*|.*_proxy")
                .withJvmOptions("-Djdk.net.hosts.file=" + folder.resolve("hosts")
                        + " -Daws.disableEc2Metadata=true " + jvmOptions)
                .withEnv(Map.of("AWS_ACCESS_KEY_ID", "test", "AWS_SECRET_ACCESS_KEY", "test",
                        "AWS_REGION", "us-east-1", "AWS_MAX_ATTEMPTS", "1"))
                .withEnv("HOME", folder).withEnv("SSL_CERT_FILE", folder.resolve("bundle"))
                .with("backup", "list", "s3://bucket?endpoint=" + endpoint);
    }

    private void assertReached(ExternalCommand list) throws IOException {
        String output = run(list);
        assertFalse(bucketRequests.isEmpty(), output);
    }

    private void assertRefused(String advice, ExternalCommand list) throws IOException {
        String output = run(list);
        assertTrue(output.contains(advice), output);
        assertEquals(List.of(), bucketRequests);
    }

    private String run(ExternalCommand list) throws IOException {
        bucketRequests.clear();
        proxy.requests.clear();
        return list.run().output();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            byte[] body = response(exchange).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private String response(HttpExchange exchange) {
        if (exchange.getRequestURI().getPath().equals("/role")) {
            return "{\"AccessKeyId\":\"container\",\"SecretAccessKey\":\"test\"}";
        }
        if (exchange.getRequestMethod().equals("POST")) {
            return """
                    <Response><AssumeRoleWithWebIdentityResult><Credentials>
                    <AccessKeyId>assumed</AccessKeyId><SecretAccessKey>test</SecretAccessKey>
                    <SessionToken>test</SessionToken><Expiration>2100-01-01T00:00:00Z</Expiration>
                    </Credentials></AssumeRoleWithWebIdentityResult></Response>""";
        }
        bucketRequests.add(exchange.getRequestHeaders().entrySet().toString());
        return "<ListBucketResult/>";
    }
}
