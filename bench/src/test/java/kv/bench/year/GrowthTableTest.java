package kv.bench.year;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

class GrowthTableTest {

    private static final List<String> GROWS = List.of("m0: threads");
    private static final List<String> LEVELS_OFF = List.of();

    @Test
    void oneLeakedThreadAMonthFailsHoweverManyThereAre() {
        assertEquals(GROWS, year(month -> 30 + month).growingRows());
        assertEquals(GROWS, year(month -> 30_000 + month).growingRows());
    }

    @Test
    void aLeakInStepsFails() {
        assertEquals(GROWS, year(month -> 30 + month / 4 * 5).growingRows());
    }

    @Test
    void aLeakThatBeginsHalfwayFails() {
        assertEquals(GROWS, year(month -> 30 + 3 * Math.max(0, month - 6)).growingRows());
    }

    @Test
    void aStraySampleHidesNoLeak() {
        assertEquals(GROWS, year(month -> month == 0 ? 500 : 30 + month).growingRows());
    }

    @Test
    void straySamplesAreNoLeak() {
        assertEquals(LEVELS_OFF, year(month -> month >= 11 ? 500 : 30).growingRows());
    }

    @Test
    void aSawtoothIsNoLeak() {
        assertEquals(LEVELS_OFF, year(month -> 30 + month % 3 * 20).growingRows());
    }

    @Test
    void aLateEndOfTheWarmUpIsNoLeak() {
        assertEquals(LEVELS_OFF, year(month -> 30 + 20 * Math.min(month, 3)).growingRows());
    }

    @Test
    void aDeclineIsNoLeak() {
        assertEquals(LEVELS_OFF, year(month -> 300 - 20 * month).growingRows());
    }

    @Test
    void theSlopeIsExtendedToARealYear() {
        EventCounts counts = new EventCounts();
        counts.add(EventCounts.Kind.SYNC, 12 * 360);
        StringWriter text = new StringWriter();
        year(month -> 360 * month)
                .print(new PrintWriter(text), counts.realYears(EventCounts.Kind.SYNC));
        assertTrue(text.toString().contains("GROWS, by up to 525,600 a year"), text.toString());
    }

    @Test
    void aRunThatIsTooShortForAVerdictIsRefused() {
        assertThrows(IllegalArgumentException.class, () -> new YearCalendar(3, 30, 12));
    }

    private static GrowthTable year(IntUnaryOperator threadsInMonth) {
        GrowthTable table = new GrowthTable();
        for (int month = 0; month <= 12; month++) {
            table.add("m0", Quantity.THREADS, threadsInMonth.applyAsInt(month));
            table.add("m1", Quantity.THREADS, 30);
        }
        return table;
    }
}
