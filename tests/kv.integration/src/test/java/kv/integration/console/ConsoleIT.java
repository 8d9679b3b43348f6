package kv.integration.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import kv.harness.LinkedImage;
import kv.harness.PemCertificate;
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

/// Uses each page in a browser. No page may log an error, send a request to another host, or
/// break a rule of axe-core.
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(180)
class ConsoleIT {

    private static final String ANY_PORT = "http://127.0.0.1:0";
    private static final String MARKUP = "<img src=x onerror=alert(1)><script>alert(2)";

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
        server = ProcessMember.kvd(data).start(
                "--listen-admin-urls", ANY_PORT, "--bcrypt-cost", "4",
                "--admin-environment", "<b>test:red", "--warning-apply-duration", "1ns");
        console = server.consoleUrl();
        api = new ConsoleClient(http, console, "");
        tab = browser.tab();
    }

    @AfterEach
    void hadNoProblems() {
        assertEquals(List.of(), tab.leave());
    }

    private void open(String page) {
        tab.open(console.resolve("/" + page));
    }

    private Locator at(String selector) {
        return tab.page().locator(selector);
    }

    private void confirm(String question, String typed) {
        tab.shows("dialog", question);
        assertThat(at("dialog .danger")).isDisabled();
        tab.enter("dialog input", typed);
    }

    private void logIn(String password) {
        tab.fill("dialog [name=username]", "root");
        tab.enter("dialog [name=password]", password);
    }

    /// Leaves a page on which the browser has logged requests that had to fail.
    private void leaveAfter(String failures) {
        assertEquals(List.of(), tab.leave().stream().filter(problem ->
                !problem.matches("Failed to load resource: .*(" + failures + ").*")).toList());
    }

    @Test
    void overviewShowsVerdictAndFigures() {
        long revision = api.put("overview", "");
        open("");
        tab.shows("#sentence", "Healthy. One member (default), no alarms.");
        tab.shows("#revision", Long.toString(revision));
        tab.shows("#size-note", "of 2.0 GiB quota");
        tab.shows("#members", "leader");
        tab.shows("#calls", "Txn");
        tab.shows("#size-chart .legend", "default ");
        assertThat(at("#size-chart canvas")).isVisible();
        tab.shows(".environment", "<b>test");
        tab.assertAdapts();
    }

    @Test
    void addsAMemberAdvisesAboutItAndRemovesIt() {
        open("members");
        tab.fill("#name", "second");
        tab.enter("#urls", console.toString());
        tab.shows("dialog", "Add second as a learner?");
        tab.click("Confirm");
        tab.shows("#starts pre", "--name second --initial-advertise-peer-urls " + console);
        String id = at("tr:has([data-role='not started'])").getAttribute("data-key");
        tab.assertAdapts();

        open("advice");
        tab.shows("#findings", id);
        tab.assertAdapts();
        at("#findings li:has-text('" + id + "') a[href=members]").click();
        tab.click("Remove " + id);
        confirm("from the cluster?", id);
        tab.shows("#done", "is no longer a member");
    }

    @Test
    void editsComparesAndRestoresAKey() {
        long first = api.put("/edit/a", "[1]");
        open("keys#/edit/a");
        tab.click("YAML");
        tab.shows("#value", "- 1");
        tab.click("Edit");
        tab.fillEditor("mine");
        api.put("/edit/a", "other");
        tab.click("Save");
        tab.shows("dialog", "This is not JSON");
        tab.click("Save anyway");
        assertThat(at("#conflict .added")).hasText(new String[] {"+ other", "+ mine"});
        assertEquals("other", api.value("/edit/a").get("text").getAsString());
        tab.assertAdapts();
        tab.fillEditor("mine, edited");
        tab.click("Make my change anyway");
        tab.click("Save anyway");
        tab.shows("#changes", "mine, edited");

        Locator oldest = at("#changes [data-key='" + first + "']");
        oldest.getByText("Compare").click();
        tab.shows("#comparison .added", "mine");
        oldest.getByText("Show").click();
        tab.click("Restore this value");
        tab.shows("#facts", "version 4");
        assertEquals("[1]", api.value("/edit/a").get("text").getAsString());
        tab.page().route("**/keys/delete", deletion -> {
            api.put("/edit/a", "unseen");
            deletion.resume();
        }, new Page.RouteOptions().setTimes(1));
        tab.click("Delete");
        tab.click("Make my change anyway");
        tab.click("Undo the deletion");
        tab.shows("#facts", "version 1");
        assertEquals("unseen", api.value("/edit/a").get("text").getAsString());
    }

    @Test
    void keepsADraftAndMergesItWithAnotherChange() {
        api.put("/merge/a", "[1,12345678901234567890,3]");
        api.put("/merge/b", "");
        open("keys#/merge/a");
        tab.click("Edit");
        tab.fillEditor("[\n  7,\n  12345678901234567890,\n  3\n]");
        at("#names a[href$=b]").click();
        at("#drafts a").click();
        api.put("/merge/a", "[1,12345678901234567890,9]");
        tab.click("Save");
        tab.click("Merge both in the editor");
        tab.shows("#done", "The editor has both changes.");
        tab.click("Save");
        tab.shows("#changes", "[7,12345678901234567890,9]");
    }

    @Test
    void findsKeysByKeyboardAndDeletesAFolder() {
        api.put("/tree/a/1", "needle");
        api.put("/tree/a/2", "hay");
        open("keys");
        tab.page().keyboard().press("/");
        tab.fill("#prefix:focus", "/tree/");
        assertThat(at("#names [aria-expanded]")).hasText(new String[] {"a/ 2"});
        at("#names [aria-expanded]").press("ArrowRight");
        assertThat(at("#names a")).hasCount(2);
        List.of("ArrowDown", "ArrowDown", "Enter").forEach(tab.page().keyboard()::press);
        tab.shows("#value", "hay");

        at("#values").check();
        tab.enter("#text", "needle");
        assertThat(at("#names a")).hasText(new String[] {"/tree/a/1"});
        tab.enter("#text", "");
        tab.click("Delete all of these");
        confirm("/tree/a/2", "2");
        tab.shows("#done", "Deleted 2 keys.");
        open("audit");
        tab.shows("#records", "/tree/*");
    }

    @Test
    void theTreeTakesOneTabAndSavingKeepsTheFocus() {
        List.of("/tab/a/1", "/tab/a/2", "/tab/b").forEach(key -> api.put(key, "value"));
        open("keys#/tab/a/2");
        tab.enter("#prefix", "/tab/");
        assertThat(at("#names [role=treeitem]")).hasText(new String[] {"a/ 2", "1", "2", "b"});
        at("#search button").focus();
        assertFocusAfter("Tab", "2");
        assertFocusAfter("ArrowUp", "1");
        assertFocusAfter("ArrowLeft", "a/ 2");
        assertFocusAfter("ArrowRight", "1");
        assertFocusAfter("End", "b");
        assertFocusAfter("Home ArrowLeft ArrowDown", "b");
        assertFocusAfter("Home Shift+Enter", "History and undo");
        assertFocusAfter("Escape", "a/ 2");
        assertFocusAfter("Tab", "New key");
        holdTimersUntilTheSave();
        at("#edit").press("Enter");
        assertFocusAfter("x Escape Tab Enter", "Edit");
        tab.shows("#value", "xvalue");
    }

    /// A busy browser handles key presses before the timers that are due.
    private void holdTimersUntilTheSave() {
        tab.page().evaluate("""
                () => {
                  const real = setTimeout, held = [];
                  window.setTimeout = (task, ms) => ms ? real(task, ms) : held.push(task);
                  addEventListener("submit", () => {
                    window.setTimeout = real;
                    held.forEach(task => task());
                  }, { once: true });
                }""");
    }

    private void assertFocusAfter(String keys, String text) {
        List.of(keys.split(" ")).forEach(tab.page().keyboard()::press);
        assertThat(at(":focus")).hasText(text);
    }

    @Test
    void followsTheOpenKeyAndItsFolder() {
        api.put("/live/a", "old");
        open("keys#/live/a");
        tab.shows("#freshness", "Live");
        at("#copy").focus();
        api.put("/live/b", "");
        long revision = api.put("/live/a", "new");
        tab.shows("#value", "new");
        tab.shows("#names", "/live/ 2ab");
        assertThat(at("#changes [data-key='" + revision + "'] time").last()).isVisible();
        assertThat(at("#copy")).isFocused();
    }

    @Test
    void copiesAndDownloadsTheStoredBytes() throws IOException {
        tab.page().context().grantPermissions(List.of("clipboard-read", "clipboard-write"));
        for (String text : List.of("\uFEFF{\"ä\":1}\r\n", "larger than the page ".repeat(10_000))) {
            assertTransfers(text.getBytes(StandardCharsets.UTF_8), text);
        }
        assertTransfers(new byte[] {-1, 0, 1}, "/wAB");
    }

    private void assertTransfers(byte[] value, String copied) throws IOException {
        String name = value.length + ".conf";
        api.change("keys/save", "{'key':'/file/%s','value64':'%s','modified':0}"
                .formatted(name, Base64.getEncoder().encodeToString(value)));
        open("keys#/file/" + name);
        var file = tab.page().waitForDownload(() -> tab.click("Download"));
        assertEquals(name, file.suggestedFilename());
        assertArrayEquals(value, Files.readAllBytes(file.path()));
        // The second time, the page has no clipboard, as outside a secure context.
        for (String script : List.of("window.clipboard = navigator.clipboard",
                "delete Navigator.prototype.clipboard; clipboard.writeText('other')")) {
            tab.page().evaluate(script);
            tab.click("Copy");
            assertThat(at("#copy")).isEnabled();
            assertEquals(copied, tab.page().evaluate("clipboard.readText()"));
        }
    }

    @Test
    void exportsCopiesAndDeletesOnlyTheFolderOfARow() throws IOException {
        api.put("/row/a/1", "one");
        api.put("/row/b", "stays");
        open("keys#/row/b");
        assertThat(at("#delete-all")).isHidden();
        tab.click("Actions for /row/a/");
        String export = Files.readString(
                tab.page().waitForDownload(() -> at("a[download]").click()).path());
        assertTrue(export.contains("{\"key\":\"/row/a/1\",\"value\":\"one\"}"), export);
        tab.click("Actions for /row/a/");
        tab.click("Copy to another folder");
        tab.enter("dialog input", "/row/c/");
        at("dialog:has(details) button.main").click();
        assertThat(at("#names [aria-expanded]:has-text('c/')")).isVisible();
        tab.click("Actions for /row/a/");
        tab.click("Delete its keys");
        confirm("begin with /row/a/", "1");
        tab.shows("#undo", "were deleted"); // the copy has offered an undo too
        assertTrue(api.value("/row/a/1").isEmpty());
        assertEquals("one", api.value("/row/c/1").get("text").getAsString());
    }

    @Test
    void showsMarkupAsTextAndAuditsARevealedValue() {
        String key = "/registry/secrets/" + MARKUP;
        api.put(key, MARKUP);
        open("keys#/registry/secrets/");
        at("#names a:has-text('onerror')").click();
        tab.shows("#value", "hidden");
        tab.click("Reveal");
        tab.shows("#value", MARKUP);
        assertThat(at("main :is(img, script)")).hasCount(0);

        open("audit");
        tab.shows("#entries", "apply request took too long");
        tab.assertAdapts();
        tab.fill("#text", "keys/reveal");
        tab.shows("#entries tbody tr", "a guest at 127.0.0.1: keys/reveal key=\"" + key);
    }

    @Test
    void undoesAChangeOfAFolderAndShowsItsSpace() {
        api.put("/undo/x/a", "good");
        api.put("/undo/x/b", "good");
        long first = api.put("/undo/x/a", "bad");
        api.put("/undo/x/b", "bad");
        open("history#/undo/");
        tab.shows("#steps [data-key='" + first + "']", "changed /undo/x/a");
        tab.click("Undo with later ones from revision " + first);
        tab.shows("#sums", "2 set back");
        at("#effects button").first().click();
        tab.shows("#comparison .removed", "good");
        tab.assertAdapts();
        api.put("/undo/x/b", "later");
        tab.click("Revert 2 keys");
        tab.click("Confirm");
        tab.shows("#sums", "1 changed later, left alone · 1 set back");
        assertEquals("good", api.value("/undo/x/a").get("text").getAsString());
        assertEquals("later", api.value("/undo/x/b").get("text").getAsString());
        tab.enter("#from", "0s");
        tab.shows("#preview-title", "Preview");

        open("space#/undo/");
        tab.shows("#summary", "2 keys with 27 B of current values and 50 B of history");
        tab.shows("#folders", "/undo/x/");
        tab.shows("#largest", "/undo/x/b");
        tab.assertAdapts();
    }

    @Test
    void setsChangesAndRemovesAQuota() {
        api.put("/<b>/a", "value");
        open("space");
        tab.click("Add a quota");
        tab.fill("dialog [name=prefix]", "/<b>/");
        tab.enter("dialog [name=bytes]", "2 GiB");
        tab.shows("#quota-review", "The prefix quotas add up to 2.0 GiB");
        tab.click("Change the quota of /<b>/");
        assertThat(at("dialog [name=bytes]")).hasValue("2GiB");
        tab.enter("dialog [name=keys]", "1");
        tab.shows("#quotas", "100 %");
        tab.shows("#quotas", "/<b>/enforced");
        tab.assertAdapts();
        assertEquals(409, api.post("space/set-quota", "{'prefix':'/','keys':1}").statusCode());
        assertEquals(400, api.post("space/set-quota", "{'prefix':'x','bytes':'y'}").statusCode());
        tab.click("Remove the quota of /<b>/");
        tab.click("Confirm");
        tab.shows("#quotas", "No prefix has a quota.");
    }

    @Test
    void triesAndRunsATransaction() {
        api.put("txn", "old");
        open("transactions");
        tab.fill("#if [name=key]", "txn");
        tab.fillEditor("#if", "old");
        tab.fill("#then [name=key]", "txn");
        tab.fillEditor("#then", MARKUP);
        tab.click("Try without changing anything");
        tab.shows("#result ins", MARKUP);
        assertEquals("old", api.value("txn").get("text").getAsString());
        tab.assertAdapts();
        tab.click("Run");
        tab.click("Confirm");
        tab.shows("#result", "Done");
        assertEquals(MARKUP, api.value("txn").get("text").getAsString());
    }

    @Test
    void watchesPausesAndFilters() {
        open("watch?key=watched");
        tab.shows("#state", "Watching watched. 0 changes");
        api.put("watched", MARKUP);
        tab.shows("#changes", MARKUP);
        tab.assertAdapts();
        tab.click("Pause");
        api.put("watched", "other");
        api.put("watched", "during the pause");
        tab.fill("#filter", "pause");
        tab.click("Continue");
        assertThat(at("#changes [data-label=Value]")).hasText(new String[] {"during the pause"});
    }

    @Test
    void grantsAndRevokesALease() {
        open("leases");
        tab.enter("#seconds", "2 h");
        tab.shows("#leases", "1:59:");
        String id = at("#leases code").textContent();
        api.change("keys/save", "{'key':'leased','value':'','modified':0,'lease':'" + id + "'}");
        tab.click("Keys of lease " + id);
        tab.shows("#keys", "leased");
        tab.assertAdapts();
        tab.click("Revoke lease " + id);
        confirm("and delete its key?", "1");
        tab.shows("#leases", "There are no leases.");
    }

    @Test
    void givesAndTestsRights() {
        open("access");
        tab.enter("#new-role", "reader");
        tab.click("Add permission to reader");
        tab.enter("dialog input:not([type])", "/app/");
        tab.shows("#roles", "/app/");
        tab.fill("#new-user", "alice");
        tab.enter("#new-password", "password");
        tab.click("Add role to alice");
        at("dialog select").selectOption("reader");
        tab.click("Add");
        tab.shows("#users", "reader");
        tab.fill("#tester", "alice");
        tab.enter("#key", "/app/a");
        tab.shows("#answer", "alice may read, but not change,");
        tab.assertAdapts();
    }

    @Test
    void warnsOfAStarInAPermissionAndOfABlankInAPassword() {
        open("access");
        tab.enter("#new-role", "starred");
        tab.click("Add permission to starred");
        tab.enter("dialog input:not([type])", "/svc/*");
        tab.shows("#done", "A * is no pattern");
        tab.fill("#new-user", "blank");
        tab.enter("#new-password", "password ");
        tab.shows("#done", "the password ends with a blank");
    }

    @Test
    void asksBeforeGraveChangesOfRightsAndGrantsNothingUnasked() {
        api.addReader("bob", "/%s$&/");
        open("access");
        assertAsks(() -> {
            tab.click("Add permission to bob");
            at("dialog input").press("Enter");
            assertThat(at("dialog .main")).isDisabled();
            at("dialog [name=scope]").selectOption("all");
            tab.click("Add");
        }, "Give the role bob the permission read for all keys?", "has the permission now");
        tab.shows("#roles", "read all keys");
        assertAsks(() -> tab.click("Remove from bob: read the keys that begin with /%s$&/"),
                "begin with /%s$&/ from the role bob?", "no longer has the permission");
        assertAsks(() -> {
            tab.click("Add role to bob");
            assertThat(at("dialog .main")).isDisabled();
            at("dialog select").selectOption("root");
            tab.click("Add");
        }, "Give the role root to bob?", "has the role root now");
        assertAsks(() -> tab.click("Remove the role root from bob"),
                "Remove the role root from bob?", "no longer has the role");
    }

    /// Declines the question of an action with Enter, and then confirms it.
    private void assertAsks(Runnable action, String question, String done) {
        String before = api.get("access").body();
        action.run();
        tab.shows("dialog", question);
        tab.page().keyboard().press("Enter");
        action.run();
        assertEquals(before, api.get("access").body());
        tab.click("Confirm");
        tab.shows("#done", done);
    }

    @Test
    void refusesAPasswordForAUserWhoCanHaveNone(@TempDir Path data) throws IOException {
        try (var member = ProcessMember.kvd(data).start(
                "--listen-admin-urls", ANY_PORT, "--bcrypt-cost", "4")) {
            var guest = new ConsoleClient(http, member.consoleUrl(), "");
            guest.change(member.clientUrl().resolve("/v3/auth/user/add").toString(),
                    "{'name':'app','options':{'no_password':true}}");
            guest.enableUsers();
            tab.open(member.consoleUrl().resolve("/access"));
            logIn("root-password");
            tab.click("Set password of app");
            tab.shows("#fault", "password");
            assertThat(at("dialog")).hasCount(0);
            tab.click("Set password of root");
            tab.shows("dialog", "New password for root");
            leaveAfter("401");
        }
    }

    @Test
    void maintainsTheDatabase() throws Exception {
        String revision = Long.toString(api.put("compacted", ""));
        open("maintenance");
        assertThat(at("#level")).hasValue("info");
        tab.click("Compare hashes");
        tab.shows("#result", "All members have the same data.");
        tab.assertAdapts();
        tab.enter("#revision", revision);
        confirm("Remove the history", revision);
        tab.shows("#done", "The history begins at revision " + revision);
        tab.click("Defragment default");
        tab.click("Confirm");
        tab.shows("#done", "has released");
        assertDownloadsAWholeSnapshot();
    }

    private void assertDownloadsAWholeSnapshot() throws Exception {
        byte[] file = Files.readAllBytes(
                tab.page().waitForDownload(() -> at("a[download]").click()).path());
        int end = file.length - 32;
        assertArrayEquals(MessageDigest.getInstance("SHA-256").digest(Arrays.copyOf(file, end)),
                Arrays.copyOfRange(file, end, file.length));
    }

    @Test
    void clearsAnAlarm() throws IOException {
        String alarms = server.clientUrl().resolve("/v3/maintenance/alarm").toString();
        api.change(alarms, "{'action':'ACTIVATE','memberID':1,'alarm':'NOSPACE'}");
        open("maintenance");
        tab.shows("#alarms", "NOSPACE");
        at("#disarm").click();
        tab.click("Confirm");
        tab.shows("#done", "All alarms are cleared.");
        assertFalse(api.change(alarms, "{}").has("alarms"));
    }

    @Test
    void overviewUndoesADeletionAndReclaimsTheSpace() throws IOException {
        IntStream.range(0, 10).forEach(key -> api.put("/lost/" + key, ""));
        api.change(gateway("kv/deleterange"), "{'key':'L2xvc3Qv','range_end':'L2xvc3Qw'}");
        open("");
        tab.shows("#deletion", "has deleted 10 keys (/lost/*");
        tab.assertAdapts();
        at("#undo").click();
        tab.click("Revert 10 keys");
        tab.click("Confirm");
        tab.shows("#done", "Reverted 10 keys.");

        api.change(gateway("maintenance/alarm"),
                "{'action':'ACTIVATE','memberID':1,'alarm':'NOSPACE'}");
        open("");
        tab.click("Reclaim the space");
        tab.click("Confirm");
        tab.shows("#done", "The alarm NOSPACE is cleared.");
    }

    private String gateway(String call) throws IOException {
        return server.clientUrl().resolve("/v3/" + call).toString();
    }

    @Test
    void showsClientsAndSetsAndLiftsALimit() {
        api.put("/counted/a", "");
        open("clients");
        tab.shows("#traffic", "127.0.0.1");
        tab.click("Add a limit");
        tab.fill("dialog [name=name]", "192.0.2.1");
        tab.enter("dialog [name=requests]", "0");
        tab.shows("#limits", "blocked");
        tab.assertAdapts();
        tab.click("Lift the limit of 192.0.2.1");
        tab.shows("#limits", "There are no limits.");
    }

    @Test
    void listsEventsAndMarksThemInTheCharts() {
        open("");
        at("#size-chart .mark[title*='default started']").dispatchEvent("click");
        tab.shows("#events", "default became the leader");
        tab.assertAdapts();
    }

    @Test
    void listsPlugins() {
        open("plugins");
        tab.shows("#plugins", "kv.plugin.storage.rocksdb");
        tab.assertAdapts();
    }

    @Test
    void anotherSiteCanNeitherFrameNorChange() throws IOException {
        // The client port serves as the other site.
        tab.open(server.clientUrl().resolve("/version"));
        tab.page().evaluate("""
                async url => {
                  await fetch(url + "/api/v1/keys/save", { method: "POST", mode: "no-cors",
                    body: new Blob(['{"key":"foreign","value":"","modified":0}']) }).catch(String);
                  await new Promise(onload => document.body.append(
                    Object.assign(document.createElement("iframe"), { src: url, onload })));
                }""", console.toString());
        assertEquals(0, tab.page().frameLocator("iframe").locator(".brand").count());
        assertTrue(tab.leave().contains("request to " + console + "/api/v1/keys/save"));
        assertTrue(api.value("foreign").isEmpty());
    }

    @Test
    void logsInAndReconnectsAfterARestart(@TempDir Path data) throws IOException {
        URI url;
        try (var first = ProcessMember.kvd(data).start(
                "--listen-admin-urls", ANY_PORT, "--bcrypt-cost", "4")) {
            url = first.consoleUrl();
            var guest = new ConsoleClient(http, url, "");
            addUserAnn(guest);
            guest.enableUsers();
            tab.open(url);
            logIn("wrong");
            tab.shows("dialog", "The name or the password is wrong.");
            tab.assertAdapts();
            logIn("root-password");
            tab.shows("#sentence", "Healthy");
        }
        tab.shows("#advice", "Last update: ");
        try (var _ = ProcessMember.kvd(data).start(
                "--listen-admin-urls", url, "--admin-read-only")) {
            logIn("root-password");
            tab.shows("#sentence", "Healthy");
            at("nav [href=leases]").click();
            tab.shows(".environment", "read-only");
            assertThat(at("#grant")).isHidden();
            showsAnOrdinaryUserItsKeysAndNoFalseFacts(url);
            leaveAfter("401|403|503|net::ERR_");
        }
    }

    private static void addUserAnn(ConsoleClient guest) {
        guest.put("/ann/a", "");
        String lease = guest.change("leases/grant", "{'seconds':600}").get("id").getAsString();
        guest.change("keys/save", "{'key':'/b/c','value':'','modified':0,'lease':'" + lease + "'}");
        guest.addReader("ann", "/ann/");
    }

    private void showsAnOrdinaryUserItsKeysAndNoFalseFacts(URI url) {
        tab.click("Log out");
        tab.fill("dialog [name=username]", "ann");
        tab.enter("dialog [name=password]", "ann-password");
        tab.shows("#more", "Only the leases of keys that you may read");
        assertThat(at("#leases")).not().containsText("/b/c");
        assertThat(at("nav [href=access]")).isHidden();
        tab.open(url);
        tab.shows("#read-note", "your user may not test it");
        tab.open(url.resolve("/keys"));
        assertThat(at("#names [aria-expanded]")).hasText(new String[] {"/ann/ 1"});
        tab.open(url.resolve("/space#/ann/"));
        tab.shows("#summary", "1 key with");
        assertEquals(false, tab.page().evaluate(
                "fetch('api/v1/space/quotas').then(r => r.json()).then(list => list.permitted)"));
    }

    @Test
    void showsARealEtcdOverTlsAndSaysWhatItLacks(@TempDir Path folder) throws Exception {
        var own = PemCertificate.selfSigned(folder.resolve("console.pem"), "/CN=console");
        try (var etcd = ProcessMember.etcd(folder.resolve("data")).start();
                var program = LinkedImage.BUILT.kvd().start("console", "start",
                        "--endpoints", etcd.clientUrl(),
                        "--listen-url", "https://127.0.0.1:0",
                        "--cert-file", own.file(),
                        "--key-file", own.keyFile())) {
            URI url = program.awaitUrl("started the console");
            tab.open(url);
            tab.shows("#sentence", "Healthy");
            tab.shows("#missing", "does not report");
            tab.open(url.resolve("/keys"));
            tab.click("New key");
            tab.enter("dialog input", "greeting");
            tab.fillEditor("hello");
            tab.click("Save");
            tab.shows("#changes", "hello");
            assertEquals(1, tab.page().evaluate("""
                    fetch("api/v1/keys/history?key=greeting").then(response => response.json())
                      .then(history => history.changes.length)"""));
            tab.open(url.resolve("/transactions"));
            tab.fill("#if [name=key]", "greeting");
            tab.fillEditor("#if", "hello");
            tab.fill("#then [name=key]", "farewell");
            tab.click("Run");
            tab.click("Confirm");
            tab.shows("#result", "DoneThe conditions hold");
            tab.open(url.resolve("/maintenance"));
            tab.shows(".only-separate", "Only a console that runs in a kvd member");
            assertDownloadsAWholeSnapshot();
            hadNoProblems();
        }
    }
}
