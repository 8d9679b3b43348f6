package kv.client.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import kv.api.report.QuotaDefinition;
import kv.api.report.QuotasReport;
import kv.api.report.QuotasReport.Usage;
import kv.client.keys.MemoryKeys;
import org.junit.jupiter.api.Test;

class QuotaReviewTest {

    private static final long STORE_BYTES = 1_000;

    private final MemoryKeys keys = new MemoryKeys().put("/a/1=x", "/a/2=x", "b/1=x");

    private QuotaReview review(String prefix, Optional<Usage> usage) {
        return QuotaReview.of(keys, new QuotaDefinition(prefix, 10L, 2L, false), usage, 0);
    }

    private QuotaReview review(String prefix) {
        return review(prefix, Optional.empty());
    }

    private QuotaReview set(String prefix, long bytes, boolean warnOnly) {
        var quota = new QuotaDefinition(prefix, bytes, null, warnOnly);
        QuotaDefinitions.set(keys, quota);
        return QuotaReview.of(keys, quota, Optional.empty(), STORE_BYTES);
    }

    private static Usage usage(Long usedBytes) {
        return new Usage("/a/", 10L, 2L, false, usedBytes, 2L, 0);
    }

    private static void assertWarns(String text, QuotaReview review) {
        assertEquals(1, review.warnings().size(), review.toString());
        assertTrue(review.warnings().getFirst().contains(text), review.toString());
    }

    @Test
    void aFittingQuotaGetsOnlyItsUsage() {
        assertEquals(new QuotaReview("Present usage: 10 bytes and 2 keys.", List.of()),
                review("/a/", Optional.of(usage(10L))));
        assertEquals(new QuotaReview("Present usage: 1 key.", List.of()), review("b/"));
        assertEquals(new QuotaReview("Present usage: 0 keys.", List.of()), review("/new/"));
    }

    @Test
    void hintsAtSlipsInThePrefix() {
        for (String slip : List.of("/a/*", "/a*", "a/", "a", "/a/ ", "//a//")) {
            assertWarns("Did you mean \"/a/\"?", review(slip));
        }
        assertWarns("Did you mean \"b/\"?", review("/b/"));
        assertWarns("no wildcards", review("/*/jobs/"));
        assertWarns("also covers", review("/a"));
    }

    @Test
    void warnsOfAQuotaBelowTheUsage() {
        assertWarns("already above", review("/a/", Optional.of(usage(11L))));
        keys.put("/a/3=x");
        assertWarns("already above", review("/a/"));
    }

    @Test
    void comparesTheEnforcedQuotasAndTheNewQuotaWithTheStore() {
        assertWarns("--quota-backend-bytes", set("/trial/", 801, true));
        set("/a/", 400, false);
        assertEquals(List.of(), set("b/", 400, false).warnings());
        assertWarns("add up to 801 bytes", set("b/", 401, false));
        assertWarns("add up to", set("b/", Long.MAX_VALUE, false));
    }

    @Test
    void waitsUntilTheMemberHasCounted() {
        var usages = List.of(usage(null), usage(7L)).iterator();
        assertEquals(Optional.of(usage(7L)), QuotaReview.awaitUsage("/a/",
                () -> List.of(new QuotasReport(1, true, List.of(usages.next()), List.of()))));
    }
}
