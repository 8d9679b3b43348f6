package kv.integration.deploy;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.ToNumberPolicy;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import javax.net.ssl.SSLContext;
import kv.harness.ExternalCommand;
import kv.harness.PemCertificate;
import kv.harness.ProcessMember;
import kv.harness.RunningProcess;
import kv.integration.program.KubeApiServer;

/// A kube-apiserver and a kube-controller-manager, in a test with its own network. The namespace
/// `default` admits only restricted pods. Thread-safe.
final class ControlPlane implements AutoCloseable {

    static final String CONTROLLER_MANAGER = "kube-controller-manager";
    private static final URI URL = URI.create("https://127.0.0.1:6443");
    private static final Gson JSON =
            new GsonBuilder().setObjectToNumberStrategy(ToNumberPolicy.LONG_OR_DOUBLE).create();

    private final ProcessMember store;
    private final KubeApiServer api;
    private final SSLContext tls;
    private final HttpClient http;
    private final RunningProcess controllers;

    ControlPlane(Path directory) throws IOException, GeneralSecurityException {
        store = ProcessMember.kvd(directory.resolve("store")).launch("--unsafe-no-fsync");
        api = new KubeApiServer(directory.resolve("api"), URL, URL.toString(), store.clientUrl(),
                "--disable-admission-plugins=ServiceAccount");
        tls = new PemCertificate(api.authority().resolveSibling("server.crt"),
                PemCertificate.Algorithm.RSA).sslContext();
        http = HttpClient.newBuilder().sslContext(tls).build();
        api.awaitReady();
        controllers = ExternalCommand.of(CONTROLLER_MANAGER).withoutEnv(".*").start(
                "--kubeconfig=" + api.config(), "--secure-port=0", "--leader-elect=false",
                "--controllers=statefulset,job,garbagecollector,pvc-protection,disruption");
        api.kubectl().succeed(
                "label", "namespace/default", "pod-security.kubernetes.io/enforce=restricted");
    }

    /// A TLS context with the API server's key and certificate.
    SSLContext tls() {
        return tls;
    }

    /// A shell command that runs as the Kubernetes administrator, in the root of the repository.
    ExternalCommand shell(String line) {
        return ExternalCommand.script(line).withoutEnv("(?i).*_proxy")
                .withEnv("KUBECONFIG", api.config())
                .withEnv("HOME", api.config().getParent())
                .inDirectory(ContainerSpec.JLINK.getParent()).withTimeout(Duration.ofMinutes(6));
    }

    /// @param path a Kubernetes resource path relative to the namespace, such as `pods/kvd-0`
    /// @return the object; a part with a null value if there is no such object
    ManifestPart get(String path) {
        return send("GET", path, Map.of());
    }

    /// @return the API server's response; a part with a null value if the object is gone or was
    ///     replaced
    ManifestPart send(String method, String path, Map<String, ?> body) {
        String group = path.startsWith("statefulsets") ? "/apis/apps" : "/api";
        HttpResponse<String> response = http.sendAsync(
                HttpRequest.newBuilder(URL.resolve(group + "/v1/namespaces/default/" + path))
                        .header("Authorization", "Bearer admin")
                        .header("Content-Type", method.equals("PATCH")
                                ? "application/merge-patch+json" : "application/json")
                        .method(method, body.isEmpty() ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofString(JSON.toJson(body))).build(),
                HttpResponse.BodyHandlers.ofString()).join();
        return switch (response.statusCode()) {
            case 200, 201 -> new ManifestPart(JSON.fromJson(response.body(), Object.class));
            case 404, 409 -> new ManifestPart(null);
            default -> throw new AssertionError(method + " " + path + ": " + response.body());
        };
    }

    @Override
    public void close() {
        http.shutdownNow();
        controllers.kill();
        api.close();
        store.close();
    }
}
