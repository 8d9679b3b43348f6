package kv.client.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import kv.api.KvException;
import kv.api.report.QuotaDefinition;
import kv.api.report.QuotasReport;
import kv.client.keys.MemoryKeys;
import kv.client.local.MissingAnswer;
import org.junit.jupiter.api.Test;

class QuotaDefinitionsTest {

    private final MemoryKeys keys = new MemoryKeys();

    private static String stored(String prefix) {
        return "_kvd/quotas/" + prefix + "={\"keys\":1}";
    }

    private String set(String prefix) {
        return QuotaDefinitions.set(keys, new QuotaDefinition(prefix, 2048L, null, false));
    }

    private void assertRefused(String prefix, String text) {
        String message = assertThrows(KvException.class, () -> set(prefix)).getMessage();
        assertTrue(message.contains(text), message);
    }

    private void raceWith(String prefix) {
        keys.beforeTransaction(() -> keys.put(stored(prefix)).beforeTransaction(() -> { }));
    }

    @Test
    void refusesAnOverlapThatAppearsBetweenTheCheckAndTheWrite() {
        raceWith("/a/b/");
        assertRefused("/a/", "overlaps the quota of /a/b/");
        assertEquals(List.of(stored("/a/b/")), keys.texts());
    }

    @Test
    void repeatsAfterARaceWithoutOverlap() {
        raceWith("/b/");
        set("/a/");
        assertEquals(List.of("_kvd/quotas//a/={\"bytes\":2048}", stored("/b/")), keys.texts());
    }

    @Test
    void changesOnlyTheDefinitionThatIsInForce() {
        keys.put("_kvd/quotas//=malformed").put(stored("/a/")).put(stored("/a/b/"));
        assertEquals("Quota of /a/: 2.0 KiB and unlimited keys."
                + " Before: unlimited bytes and 1 key.", set("/a/"));
        assertRefused("/a/b/", "overlaps");
        assertRefused("/", "overlaps");
    }

    @Test
    void changesButDoesNotAddAtTheMaximumNumber() {
        keys.put(IntStream.range(0, 999).mapToObj(i -> stored(i + "/")).toArray(String[]::new));
        set("/last/");
        set("/last/");
        assertRefused("/more/", "already 1000 quotas");
    }

    @Test
    void listsTheNewestUsageAndTheRefusalsOfAllMembers() {
        set("/a/");
        QuotaRow row = row(report(1024L), report(10L));
        assertEquals(List.of(Optional.of(50L), 6L, "enforced"),
                List.of(row.percentUsed(), row.refusedCount(), row.state()));
        assertEquals("counting", row(report(null), report(10L)).state());
        assertEquals("unknown", row().state());
    }

    private QuotaRow row(QuotasReport... reports) {
        return new ClusterQuotas(List.of(reports), List.of(new MissingAnswer("m3", "down")))
                .rows(keys).getFirst();
    }

    private static QuotasReport report(Long used) {
        var usage = new QuotasReport.Usage("/a/", 2048L, null, false, used, used, 3);
        return new QuotasReport(1, used == null, List.of(usage), List.of());
    }
}
