package kv.integration.incident;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Page.ScreenshotOptions;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kv.harness.Await;
import kv.harness.PemCertificate;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.integration.screen.Browser;
import kv.integration.screen.Tab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Five incidents on one cluster with TLS and users. `status` and the overview must explain each,
/// and the command that is printed, or the link that is offered, must help.
///
/// The order saves time: the members remember a flood for up to 20 seconds, and the last test
/// leaves m3 down. Screenshots of the overview are in `target/incidents`.
@Tag("long")
@Tag("alone")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(600)
class IncidentsIT {

    private static final int QUOTA_BYTES = 12 << 20;
    private static final String HEALTHY = "Healthy. 3 members";
    private static final Path SCREENSHOTS =
            Path.of(System.getProperty("kvd.root"), "tests/kv.integration/target/incidents");

    @AutoClose
    private ProcessCluster cluster;
    @AutoClose
    private OperatorTerminal operator;
    @AutoClose
    private IncidentClient app;
    @AutoClose
    private Browser browser;
    private URI console;
    private Tab tab;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        var certificate = PemCertificate.selfSigned(folder.resolve("member.pem"), "/CN=member");
        cluster = ProcessCluster.ofThree(folder, "--bcrypt-cost=4", "--auth-token-ttl=3600",
                "--election-timeout=2000", "--quota-backend-bytes=" + QUOTA_BYTES);
        for (ProcessMember member : cluster.members()) {
            member.withTls(certificate);
        }
        cluster.member(1).with("--listen-admin-urls=https://127.0.0.1:0");
        cluster.start();
        browser = new Browser();
        console = cluster.member(1).consoleUrl();
        // m1 is the last endpoint, because it never fails.
        operator = new OperatorTerminal(folder, "--cacert " + certificate.file() + " --endpoints "
                + cluster.members().reversed().stream().map(member -> member.clientUrl().toString())
                        .collect(Collectors.joining(",")));
        operator.repeatUntil("status", HEALTHY);
        operator.repeatUntil("put /config/mode live", "OK");
        operator.run("user add root:secret; user grant-role root root; user add app:secret;"
                + " role add app; role grant-permission app readwrite / --prefix;"
                + " user grant-role app app", "granted to user app");
        operator.run("auth enable", "Authentication Enabled");
        app = new IncidentClient(cluster.member(1).rpc());
        app.logIn();
        tab = browser.tab();
        logIn();
    }

    private void logIn() {
        tab.open(console.resolve("/keys"));
        tab.fill("dialog [name=username]", "root");
        tab.enter("dialog [name=password]", "secret");
        tab.shows("#names", "/config/");
    }

    /// A failed test may have left members down.
    @BeforeEach
    void startAllMembers() throws IOException {
        cluster.start();
    }

    /// Failed requests are ignored, because the browser logs each of them as a problem.
    @AfterEach
    void pagesHadNoOtherProblems() {
        assertEquals(List.of(), tab.leave().stream()
                .filter(problem -> !problem.startsWith("Failed to load resource")).toList());
    }

    private void assertOverviewShows(String text) {
        tab.open(console);
        tab.page().locator("#verdict, #notes").getByText(text).first().waitFor();
        tab.page().screenshot(new ScreenshotOptions().setPath(
                SCREENSHOTS.resolve(text.replaceAll("\\W+", "-") + ".png")));
    }

    private void followLink(String link) {
        tab.page().locator("#verdict, #notes").getByText(link).first().click();
    }

    private void awaitHealth() throws IOException {
        operator.repeatUntil("status", HEALTHY);
        tab.shows("#sentence", HEALTHY);
    }

    @Test
    @Order(1)
    void theLeaderHangs() throws IOException {
        operator.repeatUntil("move-leader m3; status", "m3 leads");
        cluster.member(3).process().signal("STOP");
        String status = operator.repeatUntil(
                "status --command-timeout 3s", "Not reachable: m3. Reads and writes still work");
        assertTrue(status.matches("(?s).*\nm1 .*\nm2 .*\nm3 +unreachable.*It hangs.*"), status);
        assertOverviewShows(
                "It hangs or is cut off. Check its machine and its log, then restart it.");
        operator.repeatUntil("put /config/hung m3", "OK");

        cluster.member(3).process().signal("CONT"); // the next test restarts it
        awaitHealth();
    }

    @Test
    @Order(2)
    void theQuorumIsLost() throws IOException {
        operator.repeatUntil("limit set user early --requests 5", "m1, m2, m3");
        cluster.member(2).kill();
        cluster.member(3).kill();
        String status = operator.repeatUntil("status --command-timeout 3s", "There is no leader");
        assertTrue(status.contains("Start at least 1 of them"), status);
        assertTrue(status.contains("--consistency s"), status);
        operator.run("get /config/mode --consistency s", "\nlive");
        operator.run("ls /config --consistency s", "mode");
        operator.run("limit set user late --requests 0", "m2");
        assertOverviewShows("Start at least 1 of them");
        operator.repeatUntil("events", "m1 lost contact with m2");
        tab.open(console.resolve("/keys#/config/mode"));
        tab.shows("#value", "live");
        assertTrue(tab.page().locator("#stale").isVisible());
        tab.shows("#outage", "m2 has been down since");
        Tab visitor = browser.tab();
        visitor.open(console.resolve("/keys"));
        visitor.shows("dialog", "There is no leader");
        visitor.page().close();

        cluster.start();
        final String limits = operator.repeatUntil("limit list", "m1,m2,m3");
        assertOverviewShows(HEALTHY);
        awaitHealth();
        assertTrue(limits.matches("(?s).*early[^\n]*m1,m2,m3.*late[^\n]*m1(?!,).*"), limits);
        operator.repeatUntil("limit lift --all; limit list", "No limits at m1, m2, m3");
    }

    @Test
    @Order(3)
    void theSpaceIsUsedUp() throws IOException {
        useUpTheSpace();
        String step = operator.suggestedCommand("alarm NOSPACE");
        operator.run("du --history", "Most of it is history.");
        operator.run(step, "The alarm NOSPACE is cleared.");
        assertTrue(app.putLarge("/cache/page"));

        useUpTheSpace();
        assertOverviewShows("alarm NOSPACE");
        tab.click("Reclaim the space");
        tab.click("Confirm");
        tab.shows("#done", "The alarm NOSPACE is cleared.");
        assertTrue(app.putLarge("/cache/page"));
        awaitHealth();
    }

    private void useUpTheSpace() throws IOException {
        Await.until("the space is used up", () -> !app.putLarge("/cache/page"));
    }

    @Test
    @Order(4)
    void aClientFloods() throws IOException {
        for (int part = 0; part < 4; part++) {
            assertTrue(app.putLarge("/report/" + part));
        }
        app.flood("/report/");
        String limit = operator.suggestedCommand("A client floods the cluster: user app");
        assertOverviewShows("A client floods the cluster: user app");
        followLink("Go to Clients");
        tab.click("Limit it");
        tab.click("Set the limit");
        tab.shows("#limits", "at m1, m2, m3");
        Await.until("the limit refuses", () -> app.isLimited("/report/"));
        tab.click("Lift the limit of app");
        tab.shows("#limits", "There are no limits.");
        assertFalse(app.isLimited("/report/"));

        operator.run(limit, "m1, m2, m3");
        Await.until("the limit refuses", () -> app.isLimited("/report/"));
        app.stopFlood();
        operator.run("status", "Limited: user app");
        operator.run("limit lift user app", "m1, m2, m3");
    }

    @Test
    @Order(5)
    void aPrefixIsDeleted() throws IOException {
        app.fillAndDelete("/orders/", 30);
        assertOverviewShows("has deleted 30 keys (/orders/*");
        tab.shows("#deletion", "app from 127.0.0.1");
        followLink("Preview the undo");
        tab.shows("#sums", "30 restored");
        tab.click("Revert 30 keys");
        tab.click("Confirm");
        tab.shows("#done", "Reverted 30 keys.");
        assertEquals(30, app.count("/orders/"));
        assertFalse(operator.run("status", "m3").contains("/orders/"));

        app.fillAndDelete("/users/", 1000);
        String undo = operator.suggestedCommand("has deleted 1000 keys (/users/*");
        operator.run("log /users/ --deletions", "app from 127.0.0.1");
        String rest = revertUntilItsMemberIsKilled(undo);
        assertOverviewShows("Still missing");
        operator.repeatUntil(rest, "already back");
        assertEquals(1000, app.count("/users/"));
    }

    /// Kills the member during an undo, and returns the command that kvsh prints for the remaining
    /// keys.
    private String revertUntilItsMemberIsKilled(String undo) throws IOException {
        operator.enterLine(undo + " --max-txn-ops 1 --endpoints "
                + cluster.member(3).clientUrl());
        Await.until("the first keys are back", () -> {
            operator.confirmIfAsked();
            return app.count("/users/") > 1;
        });
        cluster.member(3).kill();
        String screen = operator.awaitLineEnd();
        Matcher rest = Pattern.compile("To continue: (.*)").matcher(screen);
        assertTrue(rest.find(), screen);
        return rest.group(1);
    }
}
