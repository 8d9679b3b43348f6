package kv.integration.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.ProcessMember;
import kv.harness.ReservedPorts;
import kv.harness.RunningProcess;
import kv.integration.program.KubeApiServer;
import kv.integration.program.PageCommands;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the commands of docs/issuers.md with real token issuers: Kubernetes and Vault.
@Tag("long")
class IssuersPageIT {

    private static final String KUBERNETES = "Service accounts of Kubernetes";
    private static final String VAULT = "Identity tokens of Vault";
    private static final String KEYS_URL =
            "--plugin-option oidc.keys-url=https://kubernetes.default.svc/openid/v1/jwks";

    private final ReservedPorts ports = new ReservedPorts();
    @TempDir
    private Path temp;
    private PageCommands page;
    private ExternalCommand etcdctl;
    /// The URL of a proxy that does not exist. Only loopback bypasses the proxy, so the programs
    /// can reach no other host.
    private URI deadProxy;

    @BeforeEach
    void openPage() throws IOException {
        URI client = ports.reserveUrl();
        deadProxy = ports.reserveUrl();
        etcdctl = ExternalCommand.of(ExternalProgram.require("etcdctl", "etcd-client"),
                "--endpoints", client, "--command-timeout=60s", "--dial-timeout=60s");
        page = new PageCommands("docs/issuers.md", temp).set("HOME", temp)
                .set("HTTPS_PROXY", deadProxy).set("NO_PROXY", "127.0.0.1")
                .set("ETCD_LISTEN_CLIENT_URLS", client).set("ETCD_ADVERTISE_CLIENT_URLS", client)
                .set("ETCD_LISTEN_PEER_URLS", ports.reserveUrl()).set("ETCD_BCRYPT_COST", 4)
                .set("ETCDCTL_ENDPOINTS", client).set("ETCDCTL_COMMAND_TIMEOUT", "60s")
                .set("ETCDCTL_DIAL_TIMEOUT", "60s").set("ROOT", "--user root:secret");
    }

    @AfterEach
    void close() {
        page.close();
        ports.close();
    }

    @Test
    @Tag("kubernetes")
    void aServiceAccountOfAClusterWithAPublicIssuerReads() throws IOException {
        readAsServiceAccount(https(), "https://issuer.invalid/cluster");
    }

    @Test
    @Tag("kubernetes")
    void discoveryFindsTheKeysIfTheApiServerIsTheIssuer() throws IOException {
        URI api = https();
        page.replace(KEYS_URL, "");
        readAsServiceAccount(api, api.toString());
    }

    private void readAsServiceAccount(URI url, String issuer) throws IOException {
        try (ProcessMember store = ProcessMember.kvd(temp.resolve("store")).launch();
                var api = new KubeApiServer(temp.resolve("api"), url, issuer, store.clientUrl())) {
            api.awaitReady();
            page.set("KUBECONFIG", api.config())
                    .replace("https://kubernetes.default.svc.cluster.local", issuer)
                    .replace("https://kubernetes.default.svc", url)
                    .replace("/var/run/secrets/kubernetes.io/serviceaccount", mountAccount(api));
            page.run(KUBERNETES);
            startMember(KUBERNETES);
            run(KUBERNETES, 4);
            page.requireAllRun(KUBERNETES);
            assertRefused(api.kubectl().succeed("create", "token", "shop"));
            assertRefused(api.kubectl().succeed("create", "token", "kvd", "--audience", "kvd"));
        }
    }

    /// Writes the CA file and token that a kubelet would mount, for a service account without
    /// roles.
    private Path mountAccount(KubeApiServer api) throws IOException {
        Path folder = Files.createDirectory(temp.resolve("account"));
        Files.copy(api.authority(), folder.resolve("ca.crt"));
        api.kubectl().succeed("create", "serviceaccount", "kvd");
        Files.writeString(folder.resolve("token"), api.kubectl().succeed("create", "token", "kvd"));
        return folder;
    }

    @Test
    @Tag("vault")
    void anEntityOfVaultReadsAlsoAfterARotation() throws IOException {
        URI url = https();
        Path authority = temp.resolve("vault-ca.pem");
        ExternalCommand vault = ExternalCommand.of(
                        ExternalProgram.require("vault", "vault, which Debian lacks: conda-forge"))
                .withoutEnv(".*").withEnv("HOME", temp).withEnv("HTTPS_PROXY", deadProxy)
                .withEnv("HTTP_PROXY", deadProxy);
        try (RunningProcess server = vault.start("server", "-dev-tls", "-dev-tls-cert-dir=" + temp,
                "-dev-listen-address=" + url.getAuthority(), "-dev-root-token-id=admin",
                "-dev-no-store-token")) {
            server.awaitLine("Development mode should NOT be used");
            page.set("VAULT_ADDR", url).set("VAULT_CACERT", authority).set("VAULT_TOKEN", "admin")
                    .replace("https://vault.example.com:8200", url);
            run(VAULT, 4);
            startMember(VAULT);
            ExternalCommand admin = vault.withEnv("VAULT_ADDR", url)
                    .withEnv("VAULT_CACERT", authority).withEnv("VAULT_TOKEN", "admin");
            String ann = logInAsAnn(admin);
            page.set("VAULT_TOKEN", ann);
            run(VAULT, 3);
            page.requireAllRun(VAULT);
            admin.succeed("write", "-f", "identity/oidc/key/kvd/rotate");
            assertEquals("app/greeting\nhello\n", read(admin.withEnv("VAULT_TOKEN", ann)
                    .succeed("read", "-field=token", "identity/oidc/token/kvd")).requireSuccess());
        }
    }

    /// Creates the Vault user `ann`, logs in, and returns her Vault token.
    private static String logInAsAnn(ExternalCommand admin) throws IOException {
        admin.succeed("auth", "enable", "userpass");
        admin.succeed("write", "auth/userpass/users/ann", "password=secret", "policies=kvd");
        String token = admin.succeed(
                "write", "-field=token", "auth/userpass/login/ann", "password=secret");
        String entity = admin.withEnv("VAULT_TOKEN", token)
                .succeed("read", "-field=entity_id", "auth/token/lookup-self");
        admin.succeed("write", "identity/entity/id/" + entity, "name=ann");
        return token;
    }

    /// Starts the page's member, and adds the key, role and root user that the page assumes.
    private void startMember(String section) throws IOException {
        page.start(section).awaitReady().awaitLine("fetched the keys of the issuer");
        etcdctl.succeed("put", "app/greeting", "hello");
        etcdctl.succeed("role", "add", "app");
        etcdctl.succeed("role", "grant-permission", "app", "read", "app/", "--prefix");
        etcdctl.succeed("user", "add", "root:secret");
        etcdctl.succeed("auth", "enable");
    }

    private void run(String section, int commands) throws IOException {
        for (int i = 0; i < commands; i++) {
            page.run(section);
        }
    }

    private CommandResult read(String token) throws IOException {
        return etcdctl.run("--user", "oidc", "--password", token.strip(), "get", "app/greeting");
    }

    private void assertRefused(String token) throws IOException {
        String output = read(token).output();
        assertTrue(output.contains("authentication failed"), output);
    }

    private URI https() throws IOException {
        return URI.create("https://127.0.0.1:" + ports.reserve());
    }
}
