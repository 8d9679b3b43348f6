package kv.integration.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kv.harness.CommandResult;
import kv.harness.PemCertificate;
import kv.harness.ProcessMember;
import kv.integration.console.ConsoleClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A user who has a certificate and no password, in kvsh and in the console.
@Tag("slow")
class CertificateUserIT {

    private static ProcessMember member;

    @TempDir
    private static Path folder;

    @BeforeAll
    static void addUsers() throws IOException {
        var ca = PemCertificate.authority(folder.resolve("ca.pem"), PemCertificate.Algorithm.EC);
        ca.issue("app.pem", "/CN=app", "IP:127.0.0.1");
        member = ProcessMember.kvd(folder.resolve("data"))
                .withTls(ca.issue("root.pem", "/CN=root", "IP:127.0.0.1"))
                .start("--client-cert-auth", "--trusted-ca-file", ca.file(),
                        "--listen-admin-urls", "http://127.0.0.1:0");
        for (String command : List.of("user add root:secret", "user add app --no-password",
                "role add app", "user grant-role app app", "put app/a 1 --ttl 1h", "put other/a 1",
                "role grant-permission app read app/ --prefix", "auth enable")) {
            assertEquals("", run("root", command).err());
        }
    }

    @AfterAll
    static void stop() {
        member.close();
    }

    private static CommandResult run(String user, String command) {
        try (var kvsh = new EmbeddedKvsh()) {
            return kvsh.run(List.of(command.split(" ")), Map.of(
                    "ETCDCTL_ENDPOINTS", member.clientUrl().toString(),
                    "ETCDCTL_CACERT", folder + "/ca.pem",
                    "ETCDCTL_CERT", folder + "/" + user + ".pem",
                    "ETCDCTL_KEY", folder + "/" + user + ".key"), "secret\n");
        }
    }

    @Test
    void lsShowsWhatTheUserMayRead() {
        assertEquals("app/\n", run("app", "ls").out());
    }

    @Test
    void kvshWarnsOfAPasswordWithoutEffect() {
        CommandResult change = run("root", "user passwd app --interactive=false");
        assertEquals(0, change.exitCode());
        assertTrue(change.err().startsWith("Warning: app was added with --no-password"));
        assertTrue(run("app", "ls --user app:secret").err().contains("delete the user"));
        assertEquals(new CommandResult(0, "Password updated\n", ""),
                run("root", "user passwd root --interactive=false --user root:secret"));
    }

    @Test
    void kvshAlsoWarnsWhileAuthenticationIsOff() {
        assertEquals(0, run("root", "auth disable").exitCode());
        try {
            assertTrue(run("root", "user passwd app --interactive=false").err()
                    .startsWith("Warning: app was added with --no-password"));
            assertEquals("", run("root", "user passwd root --interactive=false").err());
        } finally {
            run("root", "auth enable");
        }
    }

    @Test
    void theConsoleSaysThatNoPasswordWorks() throws IOException {
        try (var http = HttpClient.newHttpClient()) {
            var console = new ConsoleClient(http, member.consoleUrl(), "");
            var login = console.post("login", "{'name':'app','password':'other'}");
            assertEquals(401, login.statusCode());
            assertTrue(login.body().contains("no password works"), login.body());

            console.change("login", "{'name':'root','password':'secret'}");
            String check = "access/users/password-check";
            assertTrue(console.change(check, "{'user':'app'}").has("refusal"));
            assertFalse(console.change(check, "{'user':'root'}").has("refusal"));
            assertTrue(console.change("access/users/password", "{'user':'app','password':'other'}")
                    .toString().contains("no password works"));
        }
    }
}
