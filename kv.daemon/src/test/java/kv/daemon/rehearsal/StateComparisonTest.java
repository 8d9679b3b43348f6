package kv.daemon.rehearsal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import kv.daemon.backup.output.ProgressLines;
import org.junit.jupiter.api.Test;

class StateComparisonTest {

    private final EditableSnapshot etcd = new EditableSnapshot();
    private final EditableSnapshot kvd = new EditableSnapshot();

    private List<String> differences() {
        return new StateComparison(etcd, kvd, StateComparison.Exemptions.NONE,
                new ProgressLines(System.err, "compared")).differences();
    }

    @Test
    void anUnfinishedCompactionIsNoDifference() {
        etcd.put(2, "a", "old").put(3, "b", "").put(4, "a", "new").delete(5, "b")
                .put(6, "a", "newer").scheduleCompaction(5);
        kvd.put(4, "a", "new").put(6, "a", "newer").scheduleCompaction(5);

        assertEquals(List.of(), differences());
    }

    @Test
    void aCompactionHidesNeitherALostKeyNorALostDeletion() {
        etcd.put(2, "deleted", "").delete(3, "deleted").put(4, "lost", "").scheduleCompaction(5);
        kvd.put(2, "deleted", "").scheduleCompaction(5);

        assertEquals(List.of("key versions: 2 different; the first, at revision 2, is only in kvd"),
                differences());
    }

    @Test
    void aLostCompactionIsADifference() {
        etcd.scheduleCompaction(5);

        assertEquals(List.of("compact revision: 5 in etcd, 0 in kvd"), differences());
    }

    @Test
    void everyRowOfSeveralBatchesIsCompared() {
        String large = "x".repeat(400_000);
        for (int revision = 2; revision < 12; revision++) {
            etcd.put(revision, "a", large + "1");
            kvd.put(revision, "a", large + "2");
        }

        assertEquals(
                List.of("key versions: 10 different; the first, at revision 2, has other content"),
                differences());
    }

    @Test
    void theTtlOfALeaseCountsButNotItsCheckpoint() {
        etcd.lease(1, 600, 0).lease(2, 60, 0);
        kvd.lease(1, 600, 300).lease(2, 61, 0);

        assertEquals(List.of("leases: 1 different; the first, with the id 0000000000000002, has"
                + " other content"), differences());
    }
}
