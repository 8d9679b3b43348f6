package kv.integration.proxy;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.PemCertificate;
import kv.harness.ProcessMember;
import kv.harness.ReservedPorts;
import kv.harness.RunningProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the manual's configuration of nginx in front of the console. Both listen on loopback here,
/// so the browser's name for the console is `localhost`.
@Tag("long")
class ConsoleBehindNginxIT {

    private static final String LOGIN = "{\"name\":\"root\",\"password\":\"secret\"}";
    private static final String SECTION = "proxies.md#the-console-behind-nginx";

    @TempDir
    private Path folder;

    @Test
    void passesLoginsChangesAndEventsButNoOtherSite() throws IOException {
        Path program = ExternalProgram.require("nginx", "nginx");
        var ca = PemCertificate.authority(
                folder.resolve("kvd-ca.crt"), PemCertificate.Algorithm.EC);
        ca.issue("console.crt", "/CN=nginx", "DNS:localhost");
        PemCertificate own = ca.issue("m1.crt", "/CN=m1", "DNS:m1.example.org");
        try (var ports = new ReservedPorts();
                ProcessMember member = ProcessMember.kvd(folder.resolve("m1")).start(
                        "--listen-admin-urls=https://127.0.0.1:0",
                        "--cert-file", own.file(), "--key-file", own.keyFile())) {
            member.etcdctl().succeed("user", "add", "root:secret");
            member.etcdctl().succeed("auth", "enable");
            int port = ports.reserve();
            String site = "https://localhost:" + port;
            ExternalCommand curl = ExternalCommand.of(ExternalProgram.require("curl", "curl"),
                    "-4isS", "--noproxy", "*", "--cacert", ca.file()).inDirectory(folder);
            try (RunningProcess nginx = ExternalCommand.of(program, "-e", "stderr")
                    .start("-c", configure(port, member.consoleUrl()))) {
                nginx.await("nginx serves the console", () -> curl.run("-f", site).exitCode() == 0);
                checkUse(curl.with("-f", "-H", "Origin: " + site), site);
                assertRefused(401, "", curl.succeed(site + "/api/v1/keys/value?key=a"));
                assertRefused(403, SECTION, curl.succeed("-H", "Origin: https://other.test",
                        "--json", LOGIN, site + "/api/v1/login"));
                assertRefused(421, SECTION, curl.succeed("-H", "Host: other.test", site));
            }
        }
    }

    private static void checkUse(ExternalCommand guest, String site) throws IOException {
        String api = site + "/api/v1/";
        String cookie = guest.succeed("--json", LOGIN, api + "login").split("Set-Cookie: ")[1];
        // curl sends no cookies of its own with a long URL.
        ExternalCommand browser = guest.with("-H", "Cookie: " + cookie.split(";")[0]);
        try (RunningProcess watch = browser.start("-N", api + "watch?prefix=a")) {
            watch.awaitLine(": open");
            browser.withInput(change("a", "hello")).succeed("--json", "@-", api + "keys/save");
            watch.awaitLine("hello");
        }
        // Both sizes exceed nginx's defaults.
        String key = "k".repeat(9_000);
        browser.withInput(change(key, "v".repeat(1 << 20)))
                .succeed("--json", "@-", api + "keys/save");
        browser.succeed(api + "keys/value?key=" + key);
    }

    private static String change(String key, String value) {
        return "{\"key\":\"" + key + "\",\"value\":\"" + value + "\",\"modified\":0}";
    }

    private static void assertRefused(int status, String text, String response) {
        assertTrue(response.startsWith("HTTP/1.1 " + status) && response.contains(text), response);
    }

    private Path configure(int port, URI console) throws IOException {
        String page = Files.readString(
                Path.of(System.getProperty("kvd.root"), "docs/reference/proxies.md"));
        var http = new StringBuilder(page.split("```nginx")[1].split("```")[0]
                .replace("listen 443", "listen 127.0.0.1:" + port)
                .replace("/etc/nginx", folder.toString())
                .replaceFirst("proxy_pass .*;", "proxy_pass https://127.0.0.1:"
                        + console.getPort() + ";"));
        for (String kind : List.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi")) {
            http.append(kind).append("_temp_path ").append(folder.resolve(kind)).append(";\n");
        }
        return Files.writeString(folder.resolve("nginx.conf"), "daemon off; master_process off;"
                + " pid " + folder.resolve("pid") + "; events {} http {" + http + "}");
    }
}
