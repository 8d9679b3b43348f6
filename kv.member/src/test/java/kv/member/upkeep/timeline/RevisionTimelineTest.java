package kv.member.upkeep.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import kv.member.upkeep.timeline.RevisionTimeline.Span;
import org.junit.jupiter.api.Test;

class RevisionTimelineTest {

    private final RevisionTimeline timeline = new RevisionTimeline();

    private void make(long revision, long atMs) {
        timeline.markCompleteAt(atMs - 100);
        timeline.addRevision(revision, atMs);
    }

    @Test
    void joinsTheRevisionsOfASecond() {
        make(1, 10_000);
        make(5, 10_500);
        make(9, 60_000);

        assertEquals(List.of(new Span(5, 9_900, 10_500), new Span(9, 59_900, 60_000)),
                timeline.content().spans());
    }

    @Test
    void keepsABusyWeekInBoundedSpaceWithinAFiftiethOfEachAge() {
        long last = 7 * 86_400;
        for (long second = 1; second <= last; second++) {
            make(second, second * 1_000);
        }

        List<Span> spans = timeline.content().spans();
        assertTrue(spans.size() <= RevisionTimeline.MAX_SPANS);
        assertEquals(last, spans.getLast().lastRevision());
        long first = 1;
        for (Span span : spans) {
            assertTrue(span.earliestMs() <= first * 1_000, span::toString);
            assertTrue(span.latestMs() >= span.lastRevision() * 1_000, span::toString);
            assertTrue(span.latestMs() - span.earliestMs()
                    <= 1_000 + (last * 1_000 - span.latestMs()) / 50, span::toString);
            first = span.lastRevision() + 1;
        }
    }

    @Test
    void forgetsTimesAheadOfAClockThatWasSetBack() {
        make(1, 10_000);
        make(2, 900_000);
        make(3, 20_000);
        make(4, 30_000);

        assertEquals(List.of(new Span(1, 9_900, 10_000), new Span(3, 9_900, 20_000),
                new Span(4, 29_900, 30_000)), timeline.content().spans());
    }
}
