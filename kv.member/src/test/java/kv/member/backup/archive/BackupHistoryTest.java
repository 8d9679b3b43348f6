package kv.member.backup.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// What the names of the pieces tell. The revision and the time of an entry are its index.
class BackupHistoryTest {

    private static BackupPiece snapshot(long index) {
        return BackupPiece.snapshot("a", moment(index), 0);
    }

    private static BackupPiece log(long first, long last) {
        return new BackupPiece("a", BackupPiece.Kind.LOG, first, last, last, last, 0);
    }

    private static BackupMoment moment(long index) {
        return new BackupMoment(index, index, index);
    }

    private static BackupHistory history(BackupPiece... pieces) {
        return BackupHistory.of("a", List.of(pieces), Set.of());
    }

    @Test
    void aSnapshotThatTheLogReachesBeginsNoSpanAndEndsNoGap() {
        BackupHistory history = history(snapshot(5), log(6, 10), snapshot(10));
        assertEquals(List.of(new BackupHistory.RestorableSpan(moment(5), moment(10))),
                history.spans());
        assertEquals(List.of(), history.gaps());
    }

    @Test
    void aSnapshotAfterAGapBeginsASpan() {
        assertEquals(List.of(new BackupHistory.RestorableSpan(moment(5), moment(9)),
                new BackupHistory.RestorableSpan(moment(10), moment(10))),
                history(snapshot(5), log(6, 9), snapshot(10)).spans());
    }

    @Test
    void aPieceWithoutEntriesExtendsASpanInTime() {
        BackupPiece idle = new BackupPiece("a", BackupPiece.Kind.LOG, 6, 5, 5, 99, 0);
        assertEquals(new BackupMoment(5, 5, 99),
                history(snapshot(5), idle).spans().getFirst().to());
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
        BackupHistory history = BackupHistory.of(
                "a", List.of(snapshot(5), log(6, 10), snapshot(10)), Set.of(snapshot(5)));
        assertEquals(history(log(6, 10), snapshot(10)), history.withoutWithdrawn());
    }
}
