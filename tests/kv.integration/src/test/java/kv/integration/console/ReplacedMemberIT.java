package kv.integration.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.RunningProcess;
import kv.integration.program.IsolatedNetwork;
import kv.integration.screen.Browser;
import kv.integration.screen.Tab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Replaces a member in the console. The new member has its own network namespace, and starts with
/// the command that the page shows.
@Tag("long")
@ExtendWith(IsolatedNetwork.class)
@Timeout(400)
class ReplacedMemberIT {

    private static final URI CONSOLE = URI.create("http://127.0.0.1:2390/");
    private static final String NEW_MACHINE = """
            ip link add name eth0 type veth peer name machine netns $PPID
            nsenter --target $PPID --net ip link set machine master members up
            ip address add 10.0.0.4/24 dev eth0
            ip link set eth0 up
            ip link set lo up
            eval "exec $1"
            """;

    private Tab tab;

    @Test
    void theShownCommandStartsTheMember(@TempDir Path folder) throws IOException {
        ExternalCommand.script("""
                ip link add members type bridge
                for i in 1 2 3; do ip address add 10.0.0.$i/24 dev members; done
                ip link set members up""").succeed();
        try (var a = start(folder, "a", 1, "--listen-admin-urls=http://127.0.0.1:2390");
                var b = start(folder, "b", 2, "--log-level=info");
                var c = start(folder, "c", 3, "--log-level=info");
                var browser = new Browser()) {
            a.awaitReady();
            b.awaitReady();
            c.awaitReady();
            tab = browser.tab();
            addD();
            c.kill();
            String command = removeC();
            try (var d = ExternalCommand.script(NEW_MACHINE).wrappedBy("unshare", "--net")
                    .withEnv("PATH", LinkedImage.BUILT.resolve("bin") + ":" + System.getenv("PATH"))
                    .inDirectory(folder).start(command)) {
                d.awaitReady();
                promoteD();
                assertEquals("OK\n", kvsh(4).succeed("put", "through", "d"));
            }
        }
    }

    private static RunningProcess start(Path folder, String name, int host, String flag)
            throws IOException {
        String url = "http://10.0.0." + host;
        return LinkedImage.BUILT.kvd().inDirectory(folder).start("--name", name, flag,
                "--initial-cluster",
                "a=http://10.0.0.1:2380,b=http://10.0.0.2:2380,c=http://10.0.0.3:2380",
                "--listen-peer-urls", url + ":2380", "--initial-advertise-peer-urls", url + ":2380",
                "--listen-client-urls", url + ":2379", "--advertise-client-urls", url + ":2379");
    }

    private static ExternalCommand kvsh(int host) {
        return LinkedImage.BUILT.kvsh().with("--endpoints", "10.0.0." + host + ":2379");
    }

    private void addD() throws IOException {
        tab.open(CONSOLE.resolve("members"));
        tab.fill("#name", "b");
        tab.enter("#urls", "http://10.0.0.4:2380");
        tab.shows("#fault", "A member has the name b already.");
        // A cluster takes a member only after its members have been connected for some seconds.
        Await.until("d is added", () -> {
            tab.enter("#name", "d");
            tab.click("Confirm");
            tab.page().locator("#fault:visible, #starts pre:visible").waitFor();
            return tab.page().locator("#starts pre").count() == 1;
        });
        tab.shows("#starts pre", "c=http://10.0.0.3:2380");
    }

    /// Returns the start command, as the page shows it after a reload.
    private String removeC() throws IOException {
        Await.until("c is removed", () -> {
            tab.click("Remove c");
            tab.enter("dialog input", "c");
            tab.page().locator("#fault:visible, #done:not(:empty)").waitFor();
            return tab.page().locator("#fault").isHidden();
        });
        assertThat(tab.page().locator("#starts pre")).not().containsText("10.0.0.3");

        tab.open(CONSOLE);
        tab.shows("#sentence", "has not started yet. Reads and writes still work; if one more");
        String verdict = tab.page().locator("#verdict").innerText();
        assertFalse(verdict.contains("lost") || verdict.contains("down"), verdict);
        tab.page().locator("#links a:has-text('Go to Members')").click();
        tab.shows("#starts pre", "kvd --name d ");
        tab.assertAdapts();
        return tab.page().locator("#starts pre").textContent();
    }

    private void promoteD() throws IOException {
        String waits = "The learner d waits for its promotion. Until then, the 2 voting members"
                + " survive no failure.";
        tab.open(CONSOLE);
        tab.shows("#sentence", waits);
        tab.shows("#advice", "It has caught up.");
        String status = kvsh(1).succeed("status");
        assertTrue(status.contains(waits) && status.contains("kvsh member promote "), status);
        assertFalse(status.contains("Healthy"), status);

        tab.open(CONSOLE.resolve("members"));
        tab.click("Promote");
        tab.shows("#done", "d has a vote now.");
        assertThat(tab.page().locator("#starts pre")).hasCount(0);
        tab.open(CONSOLE);
        tab.shows("#sentence", "Healthy. 3 members");
        assertEquals("", tab.leave().stream()
                .filter(problem -> !problem.startsWith("Failed to load resource"))
                .reduce("", String::concat));
    }
}
