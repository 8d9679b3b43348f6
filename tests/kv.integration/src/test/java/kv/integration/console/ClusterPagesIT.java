package kv.integration.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.microsoft.playwright.Clock;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kv.client.cluster.Topic;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import kv.integration.screen.Browser;
import kv.integration.screen.Tab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Uses the pages on quotas, limits, leases and locks in a browser, and follows all links.
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
class ClusterPagesIT {

    @AutoClose
    private final HttpClient http = HttpClient.newHttpClient();
    @AutoClose
    private Browser browser;
    @AutoClose
    private ProcessMember server;
    private URI console;
    private ConsoleClient api;
    private Tab tab;

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        browser = new Browser();
        server = ProcessMember.kvd(data).start("--listen-admin-urls=http://127.0.0.1:0");
        console = server.consoleUrl().resolve("/");
        api = new ConsoleClient(http, console, "");
        tab = browser.tab();
    }

    @AfterEach
    void hadNoProblems() {
        assertEquals(List.of(), tab.leave());
    }

    private void open(String page) {
        tab.open(console.resolve(page));
    }

    private Locator at(String selector) {
        return tab.page().locator(selector);
    }

    private ExternalCommand kvsh() {
        return LinkedImage.BUILT.kvsh().with("--endpoints", server.clientUrl());
    }

    private void gateway(String call, String json) {
        api.change(server.clientUrl().resolve("/v3/" + call).toString(), json);
    }

    private void grant(long id, long seconds) {
        gateway("lease/grant", "{'ID':%d,'TTL':%d}".formatted(id, seconds));
    }

    private void put(String key, String value, long lease) {
        api.putLeased(server.clientUrl(), key, value, lease);
    }

    @Test
    void aNewQuotaForTheSamePrefixKeepsItsOtherLimits() {
        api.change("space/set-quota", "{'prefix':'/q/','bytes':'3000001','warnOnly':true}");
        open("space");
        tab.click("Add a quota");
        tab.fill("dialog [name=keys]", "7");
        tab.fill("dialog [name=prefix]", "/q/");
        assertThat(at("dialog [name=bytes]")).hasValue("3000001");
        tab.fill("dialog [name=prefix]", "/q/inner/");
        assertThat(at("dialog [name=bytes]")).hasValue("");
        tab.click("Set the quota");
        tab.shows("dialog [role=alert]", "overlaps the quota of /q/");
        tab.enter("dialog [name=prefix]", "/q/");
        tab.shows("#quotas", "of 7");
        String quotas = api.get("space/quotas").body();
        for (String part : List.of("\"maxBytes\":3000001", "\"maxKeys\":7", "\"warnOnly\":true")) {
            assertTrue(quotas.contains(part), quotas);
        }

        for (String size : List.of("3 MB", "3.0 MB")) {
            tab.click("Change the quota of /q/");
            tab.enter("dialog [name=bytes]", size);
            assertThat(at("dialog")).hasCount(0);
            assertTrue(api.get("space/quotas").body().contains("\"maxBytes\":3000000"), size);
        }
        leaveAfter("409");
    }

    private void leaveAfter(String status) {
        assertEquals(List.of(),
                tab.leave().stream().filter(problem -> !problem.contains(status)).toList());
    }

    @Test
    void aLimitKeepsItsClientItsOtherRateAndARefusedInput() {
        api.change("clients/limit", "{'kind':'address','name':'192.0.2.1','bytes':1500}");
        open("clients");
        tab.click("Change the limit of 192.0.2.1");
        assertThat(at("dialog [name=name]")).not().isEditable();
        assertThat(at("dialog [name=kind]")).isDisabled();
        tab.enter("dialog [name=requests]", "51");
        tab.shows("#limits", "51");

        tab.click("Add a limit");
        tab.fill("dialog [name=name]", "no address");
        tab.enter("dialog [name=requests]", "62");
        tab.shows("dialog [role=alert]", "address");
        assertThat(at("dialog [name=name]")).hasValue("no address");
        tab.enter("dialog [name=name]", "192.0.2.1");
        tab.shows("#limits", "62");
        assertThat(at("#limits tbody tr")).hasCount(1);
        String limits = api.get("clients/limits").body();
        assertTrue(limits.contains("\"bytes\":1500"), limits);
        tab.click("Change the limit of 192.0.2.1");
        tab.enter("dialog [name=size]", "2.5 KiB");
        tab.shows("#limits", "2.5 KiB");
        leaveAfter("Failed to load resource");
    }

    /// The page's clock moves only in steps, and each reading finds the lease renewed.
    @Test
    void aLeaseThatIsRenewedInTimeNeverSeemsToEnd() {
        Tab stepped = browser.tab();
        Page page = stepped.page();
        var readings = new AtomicInteger();
        page.route("**/api/v1/leases?*", route -> route.fulfill(json("""
                {"total":1,"complete":true,"leases":[{"id":"%d","granted":6,"remaining":4}]}"""
                .formatted(readings.incrementAndGet()))));
        page.clock().install(new Clock.InstallOptions().setTime(0));
        page.clock().pauseAt(1_000_000);
        stepped.open(console.resolve("leases"));
        for (int reading = 1; reading <= 5; reading++) {
            stepped.shows("#leases [data-key='" + reading + "']", "0:04");
            page.clock().runFor(1_334); // a third of the remaining time
        }
        assertEquals(List.of(), stepped.leave());
    }

    private static Route.FulfillOptions json(String body) {
        return new Route.FulfillOptions().setContentType("application/json").setBody(body);
    }

    @Test
    void theFilterFindsIdsWithLeadingZerosAndAnyKeyOfAnyLease() {
        IntStream.range(0, 210).forEach(i -> grant(0x10000 + i, 600));
        grant(0x2027, 900);
        grant(0xfeed, 900);
        put("/reports/0", "", 0xfeed);
        put("/reports/2027", "", 0xfeed);
        open("leases");
        tab.shows("#more", "These are 200 of");
        tab.fill("#text", "000000000000FEED");
        assertThat(at("#leases th code")).hasText(new String[] {"feed"});
        tab.fill("#text", "2027");
        assertThat(at("#leases th code")).hasCount(2);
        tab.shows("#leases [data-key=feed]", "/reports/2027 and 1 more");
        grant(7587862072907194597L, 900);
        tab.fill("#text", "7587862072907194597");
        assertThat(at("#leases th code"))
                .hasText(new String[] {Long.toHexString(7587862072907194597L)});
    }

    @Test
    void theKeysOfALeaseFollowItToItsEnd() {
        grant(0xe4d, 600);
        put("/ending/a", "", 0xe4d);
        open("leases#/ending/");
        tab.click("Keys of lease e4d");
        tab.shows("#keys", "/ending/a");
        gateway("lease/revoke", "{'ID':" + 0xe4d + "}");
        tab.fill("#text", "/ending");
        tab.shows("#keys", "There is no lease e4d any more.");
        leaveAfter("404");
    }

    @Test
    void listsTheHolderAndTheWaitersInTheOrderOfTheirArrival() throws IOException {
        // Neither the IDs nor the remaining times have the order of the queue.
        for (long lease : List.of(0xb2L, 0xc3L, 0xa1L)) {
            grant(lease, 600 + lease);
            put("/jobs/<b>/" + Long.toHexString(lease), "node-" + lease, lease);
        }
        put("/jobs/secrets/x/a1", "password", 0xa1);
        open("locks#/jobs/");
        assertThat(at("#locks [data-label=Lease]")).hasText(new String[] {"b2", "c3", "a1", "a1"});
        assertThat(at("#locks [data-label=State]"))
                .hasText(new String[] {"holder", "waiter 1", "waiter 2", "holder"});
        tab.shows("#locks", "/jobs/<b>2 waiting");
        assertThat(at("#locks")).not().containsText("password");
        tab.assertAdapts();
        assertEquals("""
                /jobs/<b>
                  holder   lease 00000000000000b2  node-178
                  waiter   lease 00000000000000c3  node-195
                  waiter   lease 00000000000000a1  node-161
                """, kvsh().succeed("locks", "/jobs/<"));

        at("#locks a[href='leases#b2']").click();
        at("#leases [data-key=b2] a:has-text('See who holds')").click();
        tab.click("Revoke lease b2");
        tab.enter("dialog input", "1");
        assertThat(at("#locks [data-label=Lease]")).hasText(new String[] {"c3", "a1"});
        put("/jobs/<b>/settings", "", 0);
        tab.shows("#locks", "other key");
        tab.shows("#locks", "/jobs/<b>1 waiting");
    }

    @Test
    void theHolderIsTheClientThatHasGotTheLock() throws IOException {
        try (var first = kvsh().start("lock", "/real")) {
            String key = first.awaitLine("/real/").strip();
            try (var _ = kvsh().start("lock", "/real")) {
                open("locks#/real");
                tab.shows("#locks", "waiter 1");
                tab.shows("#locks tr:has([data-role=leader])", key.substring("/real/".length()));
            }
        }
    }

    /// Every warning has a topic, so one finding for each topic shows all links.
    @Test
    void everyLinkOfAWarningAndOfTheManualLeadsToItsTarget() {
        String findings = new Gson().toJson(Map.of("rules", 1, "unread", List.of(), "findings",
                Stream.of(Topic.values()).map(topic -> Map.of("level", "tip",
                        "sentence", topic.name(), "remedy", "See " + topic.manual() + ".",
                        "commands", List.of(), "page", topic.page(), "manual", topic.manual()))
                        .toList()));
        tab.page().route("**/api/v1/advice", route -> route.fulfill(json(findings)));
        open("advice");
        assertThat(at("#findings a")).hasCount(3 * Topic.values().length);
        var links = new LinkWalk(tab, console);
        links.addThoseOfThePage();
        tab.page().unrouteAll();
        Stream.of("manual", "manual/", "manual/README.md").map(console::resolve)
                .forEach(links::add);

        Set<String> reached = links.followAll();
        for (String path : List.of("/members", "/manual/LICENSE", "/manual/docs/reference/flags.md",
                "/manual/jlink/deploy/dashboard.json", "/manual/docs/console/keys-dark.webp")) {
            assertTrue(reached.contains(path), path);
        }
    }

    @Test
    void theVerdictAndItsNotesHaveTheirLinks() {
        api.put("/full/a", "");
        api.change("space/set-quota", "{'prefix':'/full/','keys':1}");
        gateway("maintenance/alarm", "{'action':'ACTIVATE','memberID':1,'alarm':'NOSPACE'}");
        try {
            open("");
            assertThat(at("#links a")).hasText(
                    new String[] {"Go to Maintenance", "Read more in the manual"});
            Locator note = at("#notes p:has-text('/full/') a");
            assertThat(note.first()).hasAttribute("href", "space");
            assertThat(note.last()).hasAttribute("href", Pattern.compile("#a-prefix-is-full$"));
            tab.assertAdapts();
            at("#links a").last().click();
            assertThat(at(":target")).hasText("No space");
        } finally {
            gateway("maintenance/alarm", "{'action':'DEACTIVATE','memberID':1,'alarm':'NOSPACE'}");
        }
    }

    @Test
    void aPhoneShowsTheMeaningOfEachFlag() {
        tab.page().setViewportSize(390, 800);
        open("manual/docs/reference/flags.md");
        assertTrue(at("td[data-label=Meaning]").count() > 100);
        assertEquals(0, tab.page().evaluate("""
                [...document.querySelectorAll("td")]
                  .filter(cell => cell.getBoundingClientRect().right > innerWidth).length"""));
        tab.page().setViewportSize(1280, 800);
    }
}
