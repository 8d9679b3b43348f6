package kv.integration.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A page shows no result that has stopped being true, and says what it does not know.
@Tag("long")
@Timeout(300)
class TrueResultsIT extends SharedConsole {

    private static final String UNKNOWN = "It is unknown whether the change was made.";

    @Test
    void theResultOfATransactionBelongsToItsRun() {
        open("transactions");
        at("#if").getByText("Remove").click();
        tab.fill("#then [name=key]", "run");
        runTransaction();
        tab.shows("#result h2", "Done");
        assertThat(at(".outdated")).hasCount(0);
        at("#then [name=expiry]").selectOption("lease");
        tab.shows("#result .outdated", "the input has changed");
        tab.assertAdapts();

        String lease = Long.toHexString(grantLease());
        tab.fill("#then [name=expiry-text]", lease);
        tab.click("Run");
        tab.shows("dialog", "changes the lease of one key");
        api.changeConfirmed("leases/revoke", "{'id':'" + lease + "'}");
        tab.click("Confirm");
        tab.shows("#fault", "no such lease");
        assertThat(at("#result")).isHidden();
        assertThat(at("#done")).isEmpty();

        at("#then [name=expiry]").selectOption("keep");
        tab.fillEditor("#then", "committed");
        loseResponseTo("transactions/run");
        runTransaction();
        tab.shows("#fault", UNKNOWN);
        assertStored("run", "committed", 0);
    }

    @Test
    void theTestOfAUserIsMarkedWhenItsRoleIsRemoved() {
        api.addReader("carol", "/app/");
        open("access");
        tab.fill("#tester", "carol");
        tab.enter("#key", "/app/a");
        tab.shows("#answer", "carol may read");
        tab.click("Remove the role carol from carol");
        tab.click("Confirm");
        tab.shows("#tested .outdated", "users or roles have changed");
        tab.click("Test");
        tab.shows("#answer", "carol may neither");
        assertThat(at(".outdated")).hasCount(0);
    }

    @Test
    void aResultIsMarkedWhenTheConnectionIsLost() {
        open("maintenance");
        tab.click("Compare hashes");
        tab.shows("#result", "the same data");
        tab.page().route("**/api/**", Route::abort);
        tab.shows("#compared .outdated", "the connection was lost");
    }

    @Test
    void aPageThatLoadsItsDataOnceNoticesALostConnection() {
        open("plugins");
        tab.shows("#plugins", "rocksdb");
        tab.page().route("**/api/**", Route::abort);
        tab.shows("#outage", "the page may be out of date");
        tab.page().unroute("**/api/**");
        assertThat(at("#outage")).isEmpty();
    }

    @Test
    void aSlowReadIsAwaitedWhileTheServerResponds() {
        put("/slow/a", "", 0);
        List<Route> held = new ArrayList<>();
        List<Route> probes = new ArrayList<>();
        tab.page().route("**/history/changes*", held::add);
        open("history#/slow/");
        tab.page().route("**/icon.svg", probe -> {
            probes.add(probe);
            probe.resume();
        });
        // That takes 20 seconds, which is longer than a silent server is awaited.
        tab.page().waitForCondition(() -> probes.size() >= 4);
        held.getFirst().resume();
        tab.shows("#steps", "/slow/a");
    }

    @Test
    void aSaveWhoseResponseWasLostBlamesNobody() {
        put("lost", "old", 0);
        open("keys#lost");
        for (String second : List.of("first", "typed on")) {
            tab.click("Edit");
            tab.fillEditor("first");
            loseResponseTo("keys/save");
            tab.click("Save");
            tab.shows("#fault", UNKNOWN);
            tab.fillEditor(second);
            tab.click("Save");
            tab.shows("#value", second);
        }
        assertEquals(4, stored("lost").getVersion());
    }

    private void watch(String prefix) {
        open("watch");
        tab.enter("#prefix", prefix);
        tab.shows("#state", "Watching. 0 changes");
    }

    private void assertRows(String... keys) {
        assertThat(at("#changes [data-label=Key]")).hasText(keys);
    }

    @Test
    void theFilterOfAWatchDiscardsNothing() {
        watch("/f/");
        put("/f/before", "x" + "é".repeat(200), 0);
        tab.shows("#changes", "éé …");
        tab.enter("#filter", "needle");
        put("/f/deep", "x".repeat(300) + "needle", 0);
        put("/f/hidden", "hay", 0);
        tab.shows("#state", "3 changes");
        assertRows("/f/deep");
        tab.fill("#filter", "");
        assertRows("/f/hidden", "/f/deep", "/f/before");

        tab.fill("#filter", "needle");
        IntStream.range(0, 250).parallel().forEach(i -> put("/f/flood", "", 0));
        tab.shows("#state", "253 changes");
        assertRows("/f/deep");
    }

    @Test
    void aWatchNamesTheChangesThatACompactionHasTaken() {
        watch("/gap/");
        tab.click("Pause");
        long missed = put("/gap/missed", "", 0);
        compact();
        tab.click("Continue");
        tab.shows("#state", "a compaction has removed changes from revision " + missed);
        tab.click("Continue from now");
        tab.shows("#gaps", "revisions " + missed + " to " + (missed + 1) + " are missing");
        put("/gap/seen", "", 0);
        assertRows("/gap/seen");
        assertThat(at("#fault")).isHidden();
        tab.assertAdapts();
    }

    @Test
    void aWatchOfAStoppedServerSaysSoAfterClear() throws IOException {
        watch("/stopped/");
        server.stop();
        try {
            tab.shows("#state", "interrupted");
            tab.click("Clear");
            tab.shows("#state", "interrupted");
        } finally {
            server.start();
        }
        put("/stopped/a", "", 0);
        assertRows("/stopped/a");
    }

    @Test
    void anUndoIsWithdrawnAfterARestart() throws IOException {
        put("/forgotten/a", "", 0);
        open("keys#/forgotten/a");
        deleteFolder("/forgotten/", 1);
        server.stop();
        server.start();
        tab.shows("#undo", "Undo is no longer possible");
        assertThat(at("#undo button")).hasCount(0);
    }

    @Test
    void anUndoAfterACompactionCountsAllKeys() {
        IntStream.range(0, 20).forEach(i -> put("/counted/" + i, "", 0));
        open("keys#/counted/1");
        deleteFolder("/counted/", 20);
        compact();
        tab.click("Undo");
        tab.shows("dialog summary", "the history of the key: 20 keys");
    }

    @Test
    void theUndoOfARenameShowsTheOldName() {
        put("former", "", 0);
        open("keys#former");
        tab.click("Rename key");
        tab.enter("dialog input", "latter");
        tab.click("Rename");
        tab.shows("#key", "latter");
        tab.click("Undo");
        at("dialog button.main").click();
        tab.shows("#key", "former");
    }

    @Test
    void aDownloadAfterTheEndOfTheSessionAsksForTheLogin(@TempDir Path data) throws IOException {
        try (var member = ProcessMember.kvd(data).start(
                "--listen-admin-urls", "http://127.0.0.1:0", "--bcrypt-cost", "4")) {
            client(member.consoleUrl()).enableUsers();
            tab.open(member.consoleUrl().resolve("/maintenance"));
            logIn();
            tab.shows("#space", "default");
            // The page's own updates would show the login too.
            tab.page().route("**/v1/maintenance", _ -> { }, new Page.RouteOptions().setTimes(1));
            tab.page().context().clearCookies();
            at("#snapshot").click();
            assertTrue(Files.size(tab.page().waitForDownload(this::logIn).path()) > 4096);
        }
    }

    private void logIn() {
        tab.fill("dialog [name=username]", "root");
        tab.enter("dialog [name=password]", "root-password");
    }
}
