package kv.integration.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kv.harness.Await;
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

/// The page Keys in a browser, while others change the keys.
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
class KeyBrowserIT {

    private static final String ANY_PORT = "http://127.0.0.1:0";
    /// The call with which each round of updates begins.
    private static final String ROUND = "keys/revision";
    /// Returns the text of each element, with visible marks in place of their blanks.
    private static final String DRAWN_TEXTS = """
            elements => elements.map(function drawn(node) {
              if (node instanceof Text) return node.data;
              if (node.dataset.mark && getComputedStyle(node, "::before").content !== "none") {
                return node.dataset.mark;
              }
              return [...node.childNodes].map(drawn).join("");
            })""";

    @AutoClose
    private final HttpClient http = HttpClient.newHttpClient();
    private final List<String> calls = new ArrayList<>();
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
        server = ProcessMember.kvd(data).start("--listen-admin-urls", ANY_PORT);
        console = server.consoleUrl();
        api = new ConsoleClient(http, console, "");
        tab = browser.tab();
        tab.page().onRequest(request -> calls.add(request.url().replaceFirst(".*/api/v1/", "")));
    }

    @AfterEach
    void hadNoProblemsExceptRefusedRequests() {
        assertEquals(List.of(), tab.leave().stream().filter(problem ->
                !problem.matches("Failed to load resource: .*(401|403|503|net::ERR_).*")).toList());
    }

    private void open(String key) {
        tab.open(console.resolve("/keys#" + key));
        tab.shows("#freshness", "Live");
    }

    private Locator at(String selector) {
        return tab.page().locator(selector);
    }

    private Locator row(String key) {
        return at("#names a[href='#" + key.replace("/", "%2F") + "']");
    }

    private void delete(String key) {
        api.change("keys/delete",
                "{'key':'" + key + "','modified':" + api.value(key).get("modified") + "}");
    }

    private void gateway(String call, String json) {
        api.change(server.clientUrl().resolve("/v3/kv/" + call).toString(), json);
    }

    /// Creates 100 keys in one transaction.
    private void putHundred(String prefix) {
        gateway("txn", IntStream.range(100, 200)
                .mapToObj(i -> (prefix + i).getBytes(StandardCharsets.UTF_8))
                .map(Base64.getEncoder()::encodeToString)
                .map("{'requestPut':{'key':'%s'}}"::formatted)
                .collect(Collectors.joining(",", "{'success':[", "]}")));
    }

    /// Waits for a whole round of updates, and returns its calls after the first.
    private List<String> nextRound() {
        calls.clear();
        tab.page().waitForCondition(() -> Collections.frequency(calls, ROUND) >= 2);
        return calls.stream().skip(calls.indexOf(ROUND) + 1)
                .takeWhile(call -> !call.equals(ROUND)).toList();
    }

    @Test
    void keepsTheTextAndTheCaretOfAnEdit() {
        api.put("/edit/a", "old");
        open("/edit/a");
        tab.click("Edit");
        tab.page().keyboard().type("my ");
        api.put("/edit/a", "theirs");
        tab.shows("#newer", "Your text stays");
        tab.page().keyboard().type("own ");
        assertThat(at("#edited .ace_line")).hasText("my own old");
        tab.assertAdapts();
        tab.click("Save");
        tab.shows("#conflict", "theirs");
    }

    @Test
    void keepsASelectedAnEarlierAndARevealedValue() {
        long first = api.put("/held", "first");
        open("/held");
        at("#value").selectText();
        assertOnlyAnnouncesAChange("/held", "first");
        at("#changes [data-key='" + first + "']").getByText("Show").click();
        assertOnlyAnnouncesAChange("/held", "first");

        api.put("/registry/secrets/a", "secret");
        open("/registry/secrets/a");
        assertThat(at("#copy")).isHidden();
        tab.click("Reveal");
        assertOnlyAnnouncesAChange("/registry/secrets/a", "secret");
        tab.shows("#value", "hidden");
    }

    private void assertOnlyAnnouncesAChange(String key, String shown) {
        tab.shows("#value", shown);
        long revision = api.put(key, "newer");
        tab.shows("#newer", "has a newer value");
        tab.shows("#value", shown);
        tab.click("Show the change");
        tab.shows("#facts", "changed at " + revision);
    }

    @Test
    void restoresOverNoValueThatItHasNotShown() {
        long first = api.put("/restore", "first");
        api.put("/restore", "second");
        open("/restore");
        at("#changes [data-key='" + first + "']").getByText("Show").click();
        tab.shows("#value", "first");
        api.put("/restore", "unseen");
        tab.click("List newer changes");
        tab.shows("#changes", "unseen");
        tab.click("Restore this value");
        tab.shows("#conflict", "unseen");
    }

    @Test
    void keepsTheFocusAndTheScrollPositions() throws IOException {
        putHundred("/scroll/a");
        putHundred("/scroll/b");
        api.put("/scroll/a100", "line\\n".repeat(200));
        open("/scroll/a100");
        Await.until("the first page is full, which a slow console cuts short", () -> {
            tab.page().reload();
            tab.shows("#freshness", "Live");
            return row("/scroll/a199").count() == 1;
        });
        at("#value").evaluate("value => value.scrollTop = 300");
        at("#names .more").press("Enter");
        assertThat(row("/scroll/b100")).isFocused();
        double top = topInTree("/scroll/b100");
        api.put("/scroll/0", "");
        api.put("/scroll/a100", "next\\n".repeat(200));
        assertThat(row("/scroll/0")).isAttached();
        tab.shows("#value", "next");
        assertThat(row("/scroll/b100")).isFocused();
        assertEquals(top, topInTree("/scroll/b100"), 1);
        assertEquals(300, at("#value").evaluate("value => value.scrollTop"));
        delete("/scroll/b100");
        assertThat(row("/scroll/b101")).isFocused();
    }

    private double topInTree(String key) {
        return row(key).boundingBox().y - at("#names").boundingBox().y;
    }

    @Test
    void aFloodCostsOneReadOfEachVisiblePartInARound() {
        api.put("/flood/0", "quiet");
        api.put("/unseen/a", "");
        putHundred("/flood/a");
        open("/flood/0");
        nextRound();
        assertEquals(List.of(), nextRound(), "without changes");
        var ended = new AtomicBoolean();
        var flood = CompletableFuture.runAsync(() -> {
            for (int i = 999_999; !ended.get(); i--) {
                putHundred("/flood/" + i);
            }
        });
        try {
            assertThat(row("/flood/a100")).not().isAttached();
            for (int i = 0; i < 3; i++) {
                List<String> round = nextRound();
                assertEquals(round.stream().distinct().toList(), round);
                assertTrue(round.stream().noneMatch(
                        call -> call.matches("keys/(value|history|.*unseen).*")), round::toString);
            }
            assertTrue(at("#names a[href*=flood]").count() < 200);
            api.put("/flood/0", "during the flood");
            tab.shows("#value", "during the flood");
        } finally {
            ended.set(true);
            flood.join();
        }
    }

    @Test
    void catchesUpAfterALostConnectionAndACompaction() {
        api.put("/lost/a", "old");
        open("/lost/a");
        tab.page().context().setOffline(true);
        tab.shows("#freshness", "Not live. This server is not reachable.");
        api.put("/lost/a", "new");
        gateway("compaction", "{'revision':" + api.put("/lost/b", "") + "}");
        tab.page().context().setOffline(false);
        tab.shows("#value", "new");
        tab.shows("#older", "removed by a compaction");
        assertThat(row("/lost/b")).isVisible();
        tab.shows("#freshness", "Live");
        at("#edit").focus();
        delete("/lost/a");
        tab.shows("#facts", "There is no such key.");
        assertThat(at("#key")).isFocused();
    }

    @Test
    void marksBlanksButCopiesAndEditsTheRealKey() {
        List<String> names = List.of("a b", " a b", "a b ", "a b  ", "a  b", "a\tb", "a\nb",
                "a\u00a0b", "a \u200bb", "a \ufeffb");
        for (String name : names) {
            byte[] key = ("/blank/" + name).getBytes(StandardCharsets.UTF_8);
            api.change("keys/save", "{'key64':'%s','value':'old','modified':0}"
                    .formatted(Base64.getEncoder().encodeToString(key)));
        }
        open("/blank/a%20b%20");
        Locator rows = at("#names a[href^='#%2Fblank']");
        assertThat(rows).hasCount(names.size());
        assertEquals(List.of("␣a b", "a\\tb", "a\\nb", "a ␣b", "a b", "a b␣", "a b␣␣", "a U+200Bb",
                "a U+FEFFb", "aU+00A0b"), rows.evaluateAll(DRAWN_TEXTS));
        assertEquals(List.of("/blank/a b␣"), at("#key").evaluateAll(DRAWN_TEXTS));

        at("#edit").click();
        at("#key").selectText();
        tab.page().keyboard().press("ControlOrMeta+c");
        at("#edited textarea").press("ControlOrMeta+a");
        at("#edited textarea").press("ControlOrMeta+v");
        tab.click("Save");
        tab.shows("#value", "/blank/a b");
        assertEquals("/blank/a b ", api.value("/blank/a b ").get("text").getAsString());
        assertEquals("old", api.value("/blank/a b").get("text").getAsString());

        tab.enter("#prefix", "/blank/a b ");
        at("#delete-all").click();
        assertThat(at("dialog p .blank")).hasCount(1);
        assertEquals(List.of("/blank/a b␣", "/blank/a b␣␣"),
                at("dialog li").evaluateAll(DRAWN_TEXTS));
        tab.open(console.resolve("/history#/blank/a%09"));
        assertThat(at("td a .blank")).hasAttribute("data-mark", "\\t");
    }

    @Test
    void copiesEachKindOfBlankInAKey() {
        String key = " a\t\u00a0\u200b\n  b ";
        open(URLEncoder.encode(key, StandardCharsets.UTF_8).replace("+", "%20"));
        assertThat(at("#key .blank")).hasCount(8);
        at("#key").selectText();
        tab.page().keyboard().press("ControlOrMeta+c");
        tab.page().context().grantPermissions(List.of("clipboard-read"));
        assertEquals(key, tab.page().evaluate("navigator.clipboard.readText()"));
    }

    @Test
    void isPossiblyStaleUntilTheQuorumResponds() {
        api.put("/stale/a", "old");
        tab.page().route(url -> url.contains("/v1/keys/") && !url.contains("consistency=s"),
                route -> route.fulfill(new Route.FulfillOptions().setStatus(503).setBody("none")));
        tab.open(console.resolve("/keys#/stale/a"));
        tab.shows("#stale", "Possibly stale.");
        tab.shows("#freshness", "Not live");
        api.put("/stale/a", "new");
        tab.page().unrouteAll();
        assertThat(at("#stale")).isHidden();
        assertEquals("new", at("#value").textContent());
    }

    @Test
    void followsTheKeysOfAnOrdinaryUserUntilTheLoginEnds(@TempDir Path data) throws IOException {
        try (var member = ProcessMember.kvd(data).start(
                "--listen-admin-urls", ANY_PORT, "--bcrypt-cost", "4")) {
            var root = new ConsoleClient(http, member.consoleUrl(), "");
            root.addReader("ann", "/ann/");
            root.enableUsers();
            root.change("login", "{'name':'root','password':'root-password'}");
            tab.open(member.consoleUrl().resolve("/keys#/ann/a"));
            logInAsAnn();
            root.put("/other/a", "");
            root.put("/ann/a", "hers");
            tab.shows("#value", "hers");
            assertThat(at("#changes time").first()).isVisible();
            assertThat(at("#names [role=treeitem]")).hasText(new String[] {"/ann/ 1", "a"});

            at("#text").focus();
            tab.page().context().clearCookies();
            tab.shows("#freshness", "Not live without a login.");
            assertThat(at("#text")).isFocused();
            tab.click("Log in again");
            logInAsAnn();
            root.change("access/users/revoke", "{'user':'ann','role':'ann'}");
            tab.shows("#freshness", "Not live");
        }
    }

    private void logInAsAnn() {
        tab.fill("dialog [name=username]", "ann");
        tab.enter("dialog [name=password]", "ann-password");
        tab.shows("#freshness", "Live");
    }
}
