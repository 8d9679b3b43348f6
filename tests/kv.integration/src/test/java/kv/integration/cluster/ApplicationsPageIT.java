package kv.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.LinkedImage;
import kv.harness.ReservedPorts;
import kv.harness.RunningProcess;
import kv.integration.program.PageCommands;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs the programs of `docs/applications.md` as a user of a member from `kvd init`. All addresses
/// of the page lead to one relay, which cuts a program off while keys change.
@Tag("long")
@Tag("clients")
@Timeout(600)
class ApplicationsPageIT {

    private final ReservedPorts ports = new ReservedPorts();
    private final List<String> expected = new ArrayList<>();
    private ExternalCommand admin;
    private RunningProcess member;
    private TcpRelay relay;
    private PageCommands page;

    @BeforeEach
    void startMember(@TempDir Path folder) throws IOException {
        admin = ExternalCommand.of(folder.resolve("kvd-cluster/admin/run"),
                ExternalProgram.require("etcdctl", "etcd-client"), "--dial-timeout=1m",
                "--command-timeout=1m");
        int port = ports.reserve();
        ExternalCommand kvd = LinkedImage.BUILT.kvd().inDirectory(folder);
        kvd.succeed("init", "--config-dir=kvd-cluster/members", "--data-dir=data",
                "--client-port", port, "--peer-port", ports.reserve(),
                "--console-port", ports.reserve(), "m1=127.0.0.1");
        kvd.succeed("init", "user", "app");
        member = kvd.start("--config-file=kvd-cluster/members/m1/kvd.yml");
        member.awaitReady();
        for (String name : List.of("root", "app")) {
            admin.succeed("user", "add", name, "--no-password");
            admin.succeed("role", "add", name);
            admin.succeed("user", "grant-role", name, name);
        }
        admin.succeed("role", "grant-permission", "app", "readwrite", "app/", "--prefix");
        admin.succeed("auth", "enable");
        relay = new TcpRelay(URI.create("https://127.0.0.1:" + port));
        page = new PageCommands("docs/applications.md", folder.resolve("kvd-cluster/users/app"));
        for (int i = 1; i <= 3; i++) {
            page.replace("10.0.0." + i + ":2379", relay.url().getAuthority());
        }
        page.saveFiles();
    }

    @AfterEach
    void stopAll() throws IOException {
        try (ports; var _ = member; var _ = relay) {
            if (page != null) {
                page.close();
            }
        }
    }

    @Test
    void javaExampleWorks() throws IOException {
        page.set("CLASSPATH", System.getProperty("java.class.path")).replace("java App",
                System.getProperty("java.home") + "/bin/java -XX:TieredStopAtLevel=1 App");
        check("Java");
    }

    @Test
    void goExampleWorks() throws IOException {
        ExternalProgram.require("go", "golang-go");
        page.set("CGO_ENABLED", 0).run("Go");
        check("Go");
    }

    @Test
    void pythonExampleWorks() throws IOException {
        ExternalProgram.require("python3", "python3-venv");
        page.run("Python");
        check("Python");
    }

    private void check(String language) throws IOException {
        RunningProcess program = page.start(language);
        page.requireAllRun(language);
        expect(program, "loaded 1");
        put("a");
        expect(program, "changed app/config/a");

        relay.block();
        put("b");
        admin.succeed("del", "app/config/a");
        relay.unblock();
        expect(program, "changed app/config/b", "changed app/config/a");

        relay.block();
        put("c");
        admin.succeed("compaction", put("d"));
        relay.unblock();
        expect(program, "loaded 4");
        put("e");
        expect(program, "changed app/config/e");

        admin.succeed("put", "other", "x");
        admin.succeed("compaction", write("other"));
        Await.pause(2000); // the program does not show when it gets the progress notification
        relay.disconnect();
        put("f");
        expect(program, "changed app/config/f");
    }

    private long put(String name) throws IOException {
        return write("app/config/" + name);
    }

    private long write(String key) throws IOException {
        return JsonParser.parseString(admin.succeed("put", key, "x", "-w", "json"))
                .getAsJsonObject().getAsJsonObject("header").get("revision").getAsLong();
    }

    /// Compares all lines so far, so that a gap, a repetition and a needless reload each fail.
    private void expect(RunningProcess program, String... lines) throws IOException {
        expected.addAll(List.of(lines));
        program.await("it prints " + expected, () -> printed(program).size() >= expected.size());
        assertEquals(expected, printed(program), program::log);
    }

    private static List<String> printed(RunningProcess program) {
        return program.log().toLowerCase(Locale.ROOT).lines()
                .filter(line -> line.matches("(loaded|changed) \\S+")).toList();
    }
}
