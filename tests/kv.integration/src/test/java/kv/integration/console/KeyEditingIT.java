package kv.integration.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.FilePayload;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kv.harness.ProcessMember;
import kv.harness.RpcClient;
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

/// The editor, the search and the changes of many keys, in a browser.
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
class KeyEditingIT {

    @AutoClose
    private Browser browser;
    @AutoClose
    private ProcessMember server;
    private RpcClient keys;
    private URI console;
    private Tab tab;

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        browser = new Browser();
        server = ProcessMember.kvd(data).start("--listen-admin-urls", "http://127.0.0.1:0");
        keys = server.rpc();
        console = server.consoleUrl();
        tab = browser.tab();
    }

    @AfterEach
    void hadNoProblems() {
        tab.page().unrouteAll();
        assertEquals(List.of(), tab.leave());
    }

    private Locator at(String selector) {
        return tab.page().locator(selector);
    }

    private void press(String... names) {
        List.of(names).forEach(tab.page().keyboard()::press);
    }

    private void open(String key, String value) {
        keys.put(key, value);
        tab.open(console.resolve("/keys#" + key));
        tab.shows("#freshness", "Live");
    }

    private void edit(String key, String value) {
        open(key, value);
        tab.click("Edit");
        assertThat(at("#edited textarea")).isFocused();
    }

    private void assertSaves(String key, String value) {
        tab.click("Save");
        tab.shows("#done", "Done at revision");
        assertEquals(value, keys.get(key));
    }

    @Test
    void keepsMixedLineEndsAndTheByteOrderMarkEvenAfterAnUndo() {
        edit("mixed", "\uFEFFa\r\nb\nb\rb\r\nc\nd");
        press("ControlOrMeta+a", "Delete", "ControlOrMeta+z", "ControlOrMeta+Home", "x", "Enter",
                "ControlOrMeta+End", "y");
        assertSaves("mixed", "\uFEFFx\r\na\r\nb\nb\rb\r\nc\ndy");
    }

    /// Clicks a button, and acts while its call is held back.
    private void during(String button, String call, Runnable action) {
        List<Route> held = new ArrayList<>();
        tab.page().route("**/" + call, route -> {
            if (held.isEmpty()) {
                held.add(route);
            } else {
                route.resume();
            }
        });
        tab.click(button);
        tab.page().waitForCondition(() -> !held.isEmpty());
        action.run();
        held.getFirst().resume();
    }

    private void typeAtTheEnd(String letter) {
        at("#edited").click();
        press("ControlOrMeta+End", letter);
    }

    @Test
    void keepsWhatIsTypedDuringASave() {
        edit("slow", "a");
        typeAtTheEnd("b");
        during("Save", "keys/save", () -> typeAtTheEnd("c"));
        tab.shows("#done", "not saved yet");
        assertEquals("ab", keys.get("slow"));
        press("d");
        tab.click("Save");
        tab.shows("#value", "abcd");
    }

    @Test
    void aSlowSaveLeavesTheEditorOfAnotherKeyOpen() {
        keys.put("next", "n");
        edit("previous", "a");
        typeAtTheEnd("b");
        during("Save", "keys/save", () -> {
            at("#names a[href='#next']").click();
            tab.click("Edit");
        });
        tab.shows("#done", "Done at revision");
        assertEquals("next", URI.create(tab.page().url()).getFragment());
        assertThat(at("#drafts")).isEmpty();
    }

    @Test
    void keepsADraftThatReturnsToTheOldValueDuringASave() {
        keys.put("other", "o");
        edit("returned", "a");
        typeAtTheEnd("b");
        during("Save", "keys/save", () -> {
            typeAtTheEnd("c");
            press("Backspace");
            press("Backspace");
            at("#names a[href='#other']").click();
        });
        tab.shows("#done", "not saved yet");
    }

    @Test
    void anActionWhoseLoginEndsAndIsNotRenewedOffersItsUndo() {
        open("/ended/1", "v");
        renameFolder("/ended/", "/new/");
        tab.shows("dialog", "New: 1 key");
        tab.page().route("**/keys/rename", route -> route.fulfill(new Route.FulfillOptions()
                .setStatus(401).setContentType("application/json").setBody("{}")));
        tab.click("Rename");
        tab.shows("dialog", "With your name and password");
        tab.click("Cancel");
        tab.shows("#undo", "not finished");
        assertEquals(List.of(true), tab.leave().stream().map(log -> log.contains("401")).toList());
    }

    @Test
    void keepsWhatIsTypedDuringAMerge() {
        edit("merged", "1\n2\n3\na");
        typeAtTheEnd("b");
        keys.put("merged", "theirs\n2\n3\na");
        tab.click("Save");
        during("Merge both in the editor", "keys/merge", () -> typeAtTheEnd("c"));
        tab.shows("#done", "both changes");
        assertSaves("merged", "theirs\n2\n3\nabc");
    }

    @Test
    void wrapsALongLineButSavesItAsOne() {
        String line = "host=db.internal;".repeat(33);
        edit("long", line);
        assertThat(at("#edited .ace_line").nth(3)).isVisible();
        typeAtTheEnd("x");
        assertSaves("long", line + "x");
    }

    @Test
    void doesNotWrapAHugeLine() {
        edit("huge", "x".repeat(20_001));
        assertThat(at("#edited .ace_line")).hasCount(1);
    }

    @Test
    void saysThatTheNameOfANewKeyIsTaken() {
        open("taken", "old");
        tab.click("New key");
        tab.enter("dialog input", "taken");
        tab.fillEditor("new");
        tab.click("Save");
        tab.shows("#conflict", "A key with this name exists already");
        tab.click("Overwrite it");
        tab.shows("#value", "new");
    }

    @Test
    void saysThatASearchHasNoMatch() {
        open("searched", "");
        tab.enter("#text", "nowhere");
        tab.shows("#names", "No match in ");
    }

    @Test
    void saysWhyAKubernetesObjectCannotBeEdited() {
        open("object", "k8s\0\22\4blue");
        assertThat(at("#edit")).isDisabled();
        assertThat(at("#edit")).hasAttribute("title", Pattern.compile("kubectl edit"));
    }

    @Test
    void editsAndMergesAMegabyte() {
        String items = "- name: é and some more text\r\n".repeat(33_000);
        edit("large", items);
        press("#", "Enter");
        keys.put("large", items + "- theirs");
        tab.click("Save");
        tab.click("Merge both in the editor");
        tab.shows("#done", "both changes");
        assertSaves("large", "#\r\n" + items + "- theirs");
    }

    @Test
    void indentsMarksAMistakeAsksAndReplaces() {
        edit("app", "db:\n  port: 1");
        tab.shows("#edited .ace_numeric", "1");
        press("ControlOrMeta+End", "Enter");
        tab.page().keyboard().type("port: 2");
        tab.shows("#edited .error-number", "3");
        press("Escape", "Tab");
        assertThat(at("#editor button.main")).isFocused();
        tab.click("Save");
        tab.shows("dialog", "line 3: the name \"port\" appears twice");
        press("Escape");
        tab.click("Find and replace");
        tab.enter(".ace_search_form input", "port: 2");
        tab.assertAdapts();
        tab.enter(".ace_replace_form input", "pool: 2");
        assertThat(at("#edited .error-number")).hasCount(0);
        assertSaves("app", "db:\n  port: 1\n  pool: 2");
    }

    @Test
    void renamesAFolderButKeepsWhatHasChangedSinceThePreview() {
        List.of("/new/1", "/new/2", "/old/2").forEach(key -> keys.put(key, key));
        open("/old/1", "moved");
        tab.click("Actions for /old/");
        tab.click("Rename the folder");
        tab.enter("dialog input", "/new/");
        assertThat(at("dialog li")).hasText(new String[] {"/new/1", "/new/2"});
        tab.assertAdapts();
        keys.put("/new/2", "newer");
        at("[name=overwrite]").check();
        tab.click("Rename");
        tab.shows("#undo details[open]", "Not overwritten: 1 key/new/2");
        assertEquals(List.of("moved", "newer", "/old/2"),
                Stream.of("/new/1", "/new/2", "/old/2").map(keys::get).toList());
        tab.shows("#facts", "There is no such key");
    }

    private void renameFolder(String from, String to) {
        tab.click("Actions for " + from);
        tab.click("Rename the folder");
        tab.enter("dialog input", to);
    }

    private void undo(String preview) {
        tab.click("Undo");
        tab.shows("dialog", preview);
        tab.assertAdapts();
        at("dialog button.main").click();
    }

    @Test
    void anUndoKeepsTheKeysAndWritesOfOtherClients() {
        keys.put("/there/2", "before");
        keys.put("/back/own", "was never renamed");
        open("/there/1", "before");
        renameFolder("/there/", "/back");
        tab.click("Rename");
        tab.shows("#undo", "Moved: 2 keys");
        keys.put("/there/2", "written to the old name");
        renameFolder("/back/", "/elsewhere/");
        tab.shows("dialog", "New: 3 keys");
        tab.click("Cancel");

        undo("1 key in /back/");

        tab.shows("#undo", "undone, except for 1 key");
        assertEquals(List.of("before", "written to the old name", "before", "was never renamed"),
                Stream.of("/there/1", "/there/2", "/back/2", "/back/own").map(keys::get).toList());
    }

    @Test
    void anImportWarnsOfAFieldAndKeepsTheEarlierUndoIfItWritesNothing() {
        open("/ttl/other", "");
        for (String result : List.of("New: 1 key", "the earlier change: Import keys.json")) {
            tab.click("Import a file");
            at("[name=file]").setInputFiles(new FilePayload("keys.json", "application/json",
                    "{\"key\":\"/ttl/1\",\"value\":\"a b\",\"owner\":9}".getBytes(UTF_8)));
            tab.click("Preview");
            tab.shows("dialog:has(details)", "owner");
            tab.click("Import");
            tab.shows("#undo", result);
        }
        undo("1 key in /ttl/");
        tab.shows("#undo", "Deleted: 1 key");
    }

    @Test
    void undoesAMoveIntoTheParent() {
        open("/parent/child/1", "moved");
        renameFolder("/parent/child/", "/parent/");
        tab.click("Rename");
        undo("To move back: 1 key");
        tab.shows("#undo", "undone.");
        assertEquals("moved", keys.get("/parent/child/1"));
    }

    @Test
    void renamesAKeyAndShowsIt() {
        keys.put("one-more", "stays");
        open("one", "1");
        tab.click("Rename key");
        tab.enter("dialog input", "two");
        tab.click("Rename");
        tab.shows("#key", "two");
        assertEquals("stays", keys.get("one-more"));
    }

    @Test
    void exportsDeletesAndImportsSelectedMatches() {
        List.of("/pick/A1", "/pick/a2", "/pick/a3").forEach(key -> keys.put(key, "picked"));
        open("/pick/ax", "");
        at("#regex").check();
        tab.enter("#text", "k/a\\d");
        tab.shows("#names", "keys searched");
        tab.click("Select");
        tab.click("Select all listed");
        at("#names a[href$=a3]").press("Space");
        tab.shows("#selected", "2 keys");
        tab.assertAdapts();
        Path file = tab.page().waitForDownload(() -> tab.click("Export selected")).path();
        tab.click("Delete selected");
        tab.enter("dialog input", "2");
        assertThat(at("#names a")).hasText(new String[] {"/pick/a3"});

        tab.click("Import a file");
        at("[name=file]").setInputFiles(file);
        tab.click("Preview");
        tab.click("Import");
        tab.shows("#undo", "New: 2 keys");
        assertEquals("picked", keys.get("/pick/A1"));
        undo("2 keys in /pick/");
        tab.shows("#undo", "Deleted: 2 keys");
    }
}
