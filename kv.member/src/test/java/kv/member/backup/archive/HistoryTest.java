package kv.member.backup.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// What the names of the pieces tell. The revision and the time of an entry are its index.
class HistoryTest {

    private static Piece snapshot(long index) {
        return Piece.snapshot("a", moment(index), 0);
    }

    private static Piece log(long first, long last) {
        return new Piece("a", Piece.Kind.LOG, first, last, last, last, 0);
    }

    private static Moment moment(long index) {
        return new Moment(index, index, index);
    }

    private static History history(Piece... pieces) {
        return History.of("a", List.of(pieces), Set.of());
    }

    @Test
    void aSnapshotThatTheLogReachesBeginsNoSpanAndEndsNoGap() {
        History history = history(snapshot(5), log(6, 10), snapshot(10));
        assertEquals(List.of(new History.Span(moment(5), moment(10))), history.spans());
        assertEquals(List.of(), history.gaps());
    }

    @Test
    void aSnapshotAfterAGapBeginsASpan() {
        assertEquals(List.of(new History.Span(moment(5), moment(9)),
                new History.Span(moment(10), moment(10))),
                history(snapshot(5), log(6, 9), snapshot(10)).spans());
    }

    @Test
    void aPieceWithoutEntriesExtendsASpanInTime() {
        Piece idle = new Piece("a", Piece.Kind.LOG, 6, 5, 5, 99, 0);
        assertEquals(new Moment(5, 5, 99), history(snapshot(5), idle).spans().getFirst().to());
    }

    @Test
    void withoutASnapshotNothingIsMissing() {
        assertEquals(List.of(), history(log(1, 2), log(9, 10)).gaps());
    }

    @Test
    void hasTheEntriesUpToItsLastOne() {
        assertTrue(history(log(6, 10)).hasEntries(5, 10));
        assertFalse(history(log(6, 10)).hasEntries(5, 11));
    }

    @Test
    void upToAnIndexLeavesOutLaterPieces() {
        assertEquals(history(log(6, 10)), history(log(6, 10), log(11, 11)).upTo(10));
    }

    @Test
    void aWithdrawnSnapshotCanBeLeftOut() {
        History history = History.of(
                "a", List.of(snapshot(5), log(6, 10), snapshot(10)), Set.of(snapshot(5)));
        assertEquals(history(log(6, 10), snapshot(10)), history.withoutWithdrawn());
    }
}
