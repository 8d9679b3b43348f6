package kv.integration.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.microsoft.playwright.options.FilePayload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.mvccpb.KeyValue;
import kv.harness.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A write changes the bytes and the lease that its page shows, and nothing else. What the console
/// prints or exports, it accepts.
@Tag("long")
@Timeout(300)
class ExactWritesIT extends SharedConsole {

    private static final String YAML = "a: 1\nb: 3\n";

    private void openPut(String key, String value) {
        open("transactions");
        at("#if").getByText("Remove").click();
        tab.fill("#then [name=key]", key);
        tab.fillEditor("#then", value);
    }

    private void edit(String key, String text) {
        open("keys#" + key);
        tab.click("Edit");
        tab.fillEditor(text);
    }

    @Test
    void aTransactionComparesAndStoresLineBreaks() {
        put("yaml", "a: 1\nb: 2\n", 0);
        open("transactions");
        tab.fill("#if [name=key]", "yaml");
        tab.fillEditor("#if", "a: 1\nb: 2\n");
        tab.fill("#then [name=key]", "yaml");
        tab.fillEditor("#then", YAML);
        tab.click("Try without changing anything");
        tab.shows("#result .notice", "The conditions hold");
        assertThat(at("#result :is(.removed, .added)")).hasText(new String[] {"− b: 2", "+ b: 3"});
        tab.assertAdapts();
        runTransaction();
        tab.shows("#result h2", "Done");
        assertStored("yaml", YAML, 0);
    }

    @Test
    void aTryIsRefusedLikeTheRun() {
        openPut("twice", "first");
        at("#add-then").click();
        at("#then [name=key]").last().fill("twice");
        tab.click("Try without changing anything");
        tab.shows("#fault", "duplicate key");
        assertThat(at("#result")).isHidden();
    }

    @Test
    void aConditionLoadsAValueThatCannotBeTyped() {
        put("windows", "\uFEFFa\r\nb\nc", 0);
        openPut("created", "new");
        tab.click("Add a condition");
        tab.fill("#if [name=key]", "windows");
        at("#if").getByText("Load the current value").click();
        assertThat(at("#if .ace_line")).hasCount(3);
        runTransaction();
        tab.shows("#result .notice", "The conditions hold");
        assertStored("created", "new", 0);
    }

    @Test
    void aTransactionKeepsTheLeaseUnlessItsFieldIsChanged() {
        put("service", "old", grantLease());
        openPut("service", "new");
        tab.click("Run");
        long newer = grantLease();
        tab.shows("dialog", "writes one key and deletes no key");
        put("service", "old", newer);
        tab.click("Confirm");
        tab.shows("#result h2", "Done");
        assertStored("service", "new", newer);

        at("#then [name=expiry]").selectOption("never");
        tab.click("Try without changing anything");
        tab.shows("#result small",
                "It never expires. So far it expires with lease " + Long.toHexString(newer));
        tab.click("Run");
        tab.shows("dialog", "changes the lease of one key");
        tab.click("Confirm");
        tab.shows("#result h2", "Done");
        assertStored("service", "new", 0);
    }

    @Test
    void aPutInATransactionTakesADuration() throws IOException {
        openPut("timed", "soon");
        at("#then [name=expiry]").selectOption("lease");
        tab.enter("#then [name=expiry-text]", "3600");
        tab.shows("#fault", "There is no such lease");
        at("#then [name=expiry]").selectOption("ttl");
        tab.enter("#then [name=expiry-text]", "3 days");
        tab.shows("#result small", "It expires after 3 days.");
        at("#add-else").click();
        tab.fill("#else [name=key]", "unwritten");
        at("#else [name=expiry]").selectOption("ttl");
        tab.fill("#else [name=expiry-text]", "987654");
        runTransaction();
        tab.shows("#result h2", "Done");
        open("keys#timed");
        tab.shows("#expires", "It expires in 3 days");
        Await.until("the lease of the other branch has ended",
                () -> !api.get("leases").body().contains("\"granted\":987654"));
    }

    @Test
    void aTransactionThatKeepsLeasesTakesAValueOfAMegabyte() {
        long lease = grantLease();
        put("megabyte", "old", lease);
        String value = "x".repeat(1 << 20);
        api.changeConfirmed("transactions/run", """
                {'then':[{'do':'put','key':'megabyte','value':'%s','keepLease':true},
                 {'do':'put','key':'beside','value':'new','keepLease':true}]}""".formatted(value));
        assertEquals(List.of(value.length(), lease),
                List.of(stored("megabyte").getValue().size(), stored("megabyte").getLease()));
        assertStored("beside", "new", 0);
    }

    @Test
    void aRestoreOfAKeyThatWasJustDeletedNamesTheLeaseWithWhichItReturns() {
        long lease = grantLease();
        long first = put("returning", "leased", lease);
        long last = put("returning", "permanent", 0);
        open("keys#returning");
        at("#changes [data-key='" + first + "']").getByText("Show").click();
        tab.shows("#expires", "the key never expires");
        api.change("keys/delete", "{'key':'returning','modified':" + last + "}");
        tab.click("Restore this value");
        tab.shows("#conflict", "If it returns, it expires with lease " + Long.toHexString(lease));
        tab.click("Make my change anyway");
        tab.shows("#done", "Done");
        assertStored("returning", "leased", lease);
    }

    @Test
    void aRenameSaysThatAnOverwrittenKeyGetsAnotherExpiry() {
        long lease = grantLease();
        put("/from/a", "leased", lease);
        List.of("/from/b", "/onto/a").forEach(key -> put(key, "permanent", 0));
        put("/onto/b", "another value", 0);
        open("keys#/from/a");
        tab.click("Actions for /from/");
        at("dialog").getByText("Rename").click();
        tab.enter("dialog [name=to]", "/onto/");
        tab.shows("dialog", "That changes the expiry of 1 key");
        at("[name=overwrite]").check();
        at("dialog button.main").click();
        tab.shows("#undo", "done");
        assertStored("/onto/a", "leased", lease);
    }

    @Test
    void aRestoreDoesNotBringAnOldLeaseBack() {
        long first = put("restored", "leased", grantLease());
        put("restored", "permanent", 0);
        open("keys#restored");
        at("#changes [data-key='" + first + "']").getByText("Show").click();
        tab.shows("#expires", "the key never expires");
        tab.click("Restore this value");
        tab.shows("#facts", "version 3");
        assertStored("restored", "leased", 0);
    }

    @Test
    void aRevertSaysThatKeysGetALeaseBack() {
        long lease = grantLease();
        put("/reverted/b", "permanent", 0);
        long from = put("/reverted/a", "leased", lease);
        List.of("/reverted/a", "/reverted/b").forEach(key -> put(key, "changed", 0));
        open("history?from=" + from + "#/reverted/");
        tab.shows("#leased", "expiring with it: 1 key.");
        tab.click("Revert 2 keys");
        tab.click("Confirm");
        tab.shows("#preview-title", "Undone");
        assertStored("/reverted/a", "leased", lease);
    }

    @Test
    void aConflictShowsTheOtherLeaseAndKeepsIt() {
        put("contested", "same", 0);
        edit("contested", "mine");
        long lease = grantLease();
        put("contested", "same", lease);
        tab.shows("#expires", Long.toHexString(lease));
        tab.click("Save");
        tab.shows("#conflict", "The key now expires with lease " + Long.toHexString(lease));
        tab.click("Make my change anyway");
        tab.shows("#value", "mine");
        assertStored("contested", "mine", lease);
    }

    @Test
    void theEditorTakesADurationOrALeaseAndTheKeyShowsItsEnd() {
        put("expiring", "", 0);
        edit("expiring", "soon");
        tab.shows("#expires", "It never expires.");
        at("[name=expiry]").selectOption("ttl");
        tab.enter("[name=expiry-text]", "later");
        tab.shows("#fault", "is not a duration");
        tab.assertAdapts();
        tab.enter("[name=expiry-text]", "3 days");
        tab.shows("#expires", "It expires in 3 days, at ");
        tab.shows("#expires", Long.toHexString(stored("expiring").getLease()));

        long lease = grantLease();
        tab.click("Edit");
        at("[name=expiry]").selectOption("lease");
        tab.enter("[name=expiry-text]", "%016x".formatted(lease));
        tab.shows("#expires", " min, at ");
        assertStored("expiring", "soon", lease);
        tab.click("Edit");
        at("[name=expiry]").selectOption("never");
        tab.click("Save");
        tab.shows("#expires", "It never expires.");
        assertStored("expiring", "soon", 0);
    }

    @Test
    void theFieldsTakeARevisionAsItIsPrinted() {
        IntStream.range(0, 1_000).parallel().forEach(i -> put("/printed/a", "", 0));
        long revision = put("/printed/a", "", 0);
        String printed = String.format(Locale.ROOT, "%,d", revision);
        put("/printed/b", "", 0);
        open("history#/printed/");
        tab.enter("#from", printed);
        tab.shows("#sums", "1 deleted");

        open("transactions");
        at("#then").getByText("Remove").click();
        tab.fill("#if [name=key]", "/printed/a");
        at("#if [name=target]").selectOption("modified");
        tab.enter("#if [name=number]", printed);
        tab.shows("#result .notice", "The conditions hold");

        open("maintenance");
        tab.enter("#revision", printed);
        tab.enter("dialog input", Long.toString(revision));
        tab.shows("#done", "The history begins at revision " + revision);
    }

    @Test
    void theHistoryReachesADeletionBehindManyValues() {
        long first = put("reborn", "first life", 0);
        api.change("keys/delete", "{'key':'reborn','modified':" + first + "}");
        IntStream.range(0, 60).forEach(i -> put("reborn", "value " + i, 0));
        open("keys#reborn");
        tab.click("Older values");
        tab.click("Look for deletions");
        assertThat(at("#changes tbody tr")).hasCount(62);
        tab.shows("#changes tbody tr:nth-child(61)", "deleted");
        tab.shows("#changes tbody tr:last-child", "first life");
    }

    private List<KeyValue> folder(String prefix) {
        return server.rpc().range(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(prefix))
                .setRangeEnd(ByteString.copyFromUtf8(prefix + "~"))).getKvsList().stream()
                .map(pair -> pair.toBuilder().clearCreateRevision().clearModRevision().build())
                .toList();
    }

    private void importFile(byte[] content) {
        tab.click("Import a file");
        at("[name=file]").setInputFiles(new FilePayload("keys.json", "application/json", content));
        tab.click("Preview");
    }

    @Test
    void importsAnExportThatIsLargerThanARequest() throws IOException {
        long lease = grantLease();
        for (int i = 0; i < 9; i++) {
            put("/large/" + i, i % 3 == 0 ? "[" + "1,".repeat(90_000) + "1]"
                    : "{é\r\n{\u2028{".repeat(10_000) + "x".repeat(200_000), i % 2 * lease);
        }
        byte[] binary = new byte[1_500_000];
        Arrays.fill(binary, (byte) -1);
        server.rpc().put("/large/binary", binary);
        open("keys#/large/1");
        tab.click("Actions for /large/");
        Path export = tab.page().waitForDownload(() -> at("a[download]").click()).path();
        byte[] file = Files.readAllBytes(export);
        assertTrue(file.length > 4 << 20, file.length + " bytes");
        List<KeyValue> exported = folder("/large/");
        deleteFolder("/large/", 10);
        // Then only the file knows the lease, which keys of several parts need.
        api.changeConfirmed("leases/revoke", "{'id':'" + Long.toHexString(lease) + "'}");

        importFile(Arrays.copyOf(file, file.length - "{\"end\":true}\n".length()));
        tab.shows("#fault", "the export is incomplete");
        importFile(file);
        tab.click("Import");
        tab.shows("#undo", "New: 10 keys");
        assertTrue(exported.equals(folder("/large/")), "the keys differ");
        tab.click("Undo");
        at("dialog button.main").click();
        tab.shows("#undo", "Deleted: 10 keys");
        assertEquals(List.of(), folder("/large/"));
    }
}
