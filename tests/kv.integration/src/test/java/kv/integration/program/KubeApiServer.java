package kv.integration.program;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.PemCertificate;
import kv.harness.RunningProcess;

/// A kube-apiserver on loopback, with Kubernetes' default roles. Tests that use it have the tag
/// `kubernetes`.
public final class KubeApiServer implements AutoCloseable {

    private static final String CONFIG = """
            apiVersion: v1
            kind: Config
            current-context: test
            contexts: [{name: test, context: {cluster: test, user: admin}}]
            clusters: [{name: test, cluster: {server: "%s", certificate-authority: ca.crt}}]
            users: [{name: admin, user: {token: admin}}]
            """;

    private final Path directory;
    private final ExternalCommand kubectl;
    private final RunningProcess process;

    /// Starts the server without waiting for it.
    ///
    /// @param directory the directory to create for the server's files
    /// @param url the URL on which the server listens
    /// @param issuer the `iss` claim of the server's tokens; the discovery document names a key URL
    ///     below this issuer
    /// @param store the client URL of a kvd or etcd
    /// @param flags further flags; `--etcd-servers` adds endpoints to `store`
    public KubeApiServer(Path directory, URI url, String issuer, URI store, String... flags)
            throws IOException {
        this.directory = directory;
        Path program = ExternalProgram.require(
                "kube-apiserver", "kubernetes-server, which Debian lacks: conda-forge");
        kubectl = ExternalCommand.of(
                        ExternalProgram.require("kubectl", "kubernetes-client, 1.24 or later"))
                .withoutEnv(".*").withEnv("HOME", directory).withEnv("KUBECONFIG", config());
        PemCertificate own = PemCertificate.authority(authority(), PemCertificate.Algorithm.RSA)
                .issue("server.crt", "/CN=server", "IP:127.0.0.1");
        Files.writeString(config(), CONFIG.formatted(url));
        Files.writeString(directory.resolve("users.csv"), "admin,admin,1,system:masters\n");
        process = ExternalCommand.of(program,
                        "--etcd-servers=" + store, "--secure-port=" + url.getPort(),
                        "--bind-address=127.0.0.1", "--advertise-address=127.0.0.1",
                        "--endpoint-reconciler-type=none", "--service-cluster-ip-range=10.0.0.0/24",
                        "--tls-cert-file=" + own.file(), "--tls-private-key-file=" + own.keyFile(),
                        "--token-auth-file=users.csv", "--authorization-mode=RBAC",
                        "--service-account-issuer=" + issuer,
                        "--service-account-jwks-uri=" + issuer + "/openid/v1/jwks",
                        "--service-account-key-file=" + own.keyFile(),
                        "--service-account-signing-key-file=" + own.keyFile(), List.of(flags))
                .inDirectory(directory).withoutEnv(".*").start();
    }

    /// Waits until the default roles and namespaces exist.
    public void awaitReady() throws IOException {
        process.awaitLine("Serving securely");
        process.await("kube-apiserver is ready", () ->
                kubectl.run("get", "--raw", "/readyz").exitCode() == 0
                && kubectl.run("get", "--raw", "/api/v1/namespaces/default").exitCode() == 0);
    }

    /// The file for `KUBECONFIG`, with an administrator.
    public Path config() {
        return directory.resolve("config");
    }

    /// The authority of the server's certificate.
    public Path authority() {
        return directory.resolve("ca.crt");
    }

    /// kubectl as the administrator.
    public ExternalCommand kubectl() {
        return kubectl;
    }

    @Override
    public void close() {
        process.kill();
    }
}
