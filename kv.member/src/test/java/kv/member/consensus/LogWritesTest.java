package kv.member.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import kv.raft.model.ConfState;
import kv.raft.model.Entry;
import kv.raft.model.EntryKind;
import kv.raft.model.HardState;
import kv.raft.model.Message;
import kv.raft.model.Payload;
import kv.raft.model.Ready.HardStateChange;
import kv.raft.model.Ready.Persist;
import kv.raft.model.SnapshotMeta;
import org.junit.jupiter.api.Test;

class LogWritesTest {

    private final List<Persist> disk = new ArrayList<>();
    private final LogWrites writes = new LogWrites(disk::add);

    @Test
    void aNewCommitIndexIsStoredWithTheNextWrite() {
        writes.add(commit(1, 7));
        assertTrue(disk.isEmpty());
        writes.add(entry(2, 8));
        assertEquals(1, disk.size());
        assertEquals(HardStateChange.COMMIT, disk.getFirst().change());
        writes.handOnHeldCommit();
        assertEquals(1, disk.size(), "nothing is held any more");
    }

    @Test
    void receivedEntriesHoldTheirConnectionUntilTheyAreDurable() {
        List<String> taken = new ArrayList<>();
        writes.received(() -> taken.add("entries"));
        writes.add(entry(1, 8));
        writes.acknowledge();
        assertEquals(List.of(), taken);
        writes.durable(1);
        writes.acknowledge();
        assertEquals(List.of("entries"), taken);
    }

    @Test
    void aNewCommitIndexIsStoredOnRequest() {
        writes.add(commit(1, 7));
        writes.handOnHeldCommit();
        assertEquals(1, disk.size());
    }

    @Test
    void messagesThatNeedNoNewWriteAreSentAtOnce() {
        Persist news = says(1, HardStateChange.COMMIT);
        writes.add(news);
        assertSame(news, writes.peekDurable());
        assertSame(news, writes.finish());
        assertTrue(disk.isEmpty());
        writes.add(entry(2, 8));
        assertEquals(HardStateChange.COMMIT, disk.getFirst().change(), "its commit is carried");
    }

    @Test
    void messagesWaitForEarlierWrites() {
        writes.add(entry(1, 8));
        Persist promise = says(2, HardStateChange.NONE);
        writes.add(promise);
        assertNull(writes.peekDurable());
        writes.durable(1);
        assertEquals(1, writes.finish().sequence());
        assertSame(promise, writes.peekDurable());
        assertEquals(1, disk.size());
    }

    @Test
    void writesAreReportedInOrderWhenTheyAreDurable() {
        writes.add(entry(1, 1));
        writes.add(entry(2, 2));
        writes.add(entry(3, 3));
        writes.durable(2);
        assertEquals(1, writes.peekDurable().sequence());
        writes.finish();
        assertEquals(2, writes.finish().sequence());
        assertNull(writes.peekDurable());
    }

    @Test
    void aSnapshotDelaysLaterWrites() {
        SnapshotMeta snapshot = new SnapshotMeta(9, 1, ConfState.ofVoters(1, 2, 3));
        Persist install = new Persist(1, HardStateChange.COMMIT, new HardState(1, 0, 9),
                snapshot, List.of(), List.of());
        writes.add(install);
        writes.add(entry(2, 10));
        writes.durable(2);
        assertSame(install, writes.peekDurable());
        writes.install();
        assertNull(writes.peekDurable());
        assertTrue(writes.holds(snapshot));
        assertSame(install, writes.finish());
        assertEquals(2, writes.peekDurable().sequence());
    }

    @Test
    void theDiskIsStalledIfOneWriteHasLastedSinceTheLastTick() {
        assertFalse(stalledAtATick());
        writes.add(entry(1, 1));
        writes.add(entry(2, 2));
        assertFalse(stalledAtATick(), "it may just have begun");
        assertTrue(stalledAtATick());
        writes.durable(1);
        writes.finish();
        assertFalse(stalledAtATick(), "slow is not still");
        writes.durable(2);
        writes.finish();
        assertFalse(stalledAtATick());
    }

    @Test
    void anOlderReportTakesNothingBack() {
        writes.add(entry(2, 8));
        writes.durable(2);
        writes.durable(1);
        assertEquals(2, writes.peekDurable().sequence());
    }

    @Test
    void aVoteThatCarriesAHeldCommitIndexIsStillSynced() {
        writes.add(commit(1, 7));
        writes.add(says(2, HardStateChange.TERM_OR_VOTE));
        assertTrue(disk.getFirst().mustSync());
        assertNull(writes.peekDurable());
    }

    private boolean stalledAtATick() {
        writes.tick();
        return writes.stalled();
    }

    private static Persist commit(long sequence, long index) {
        return new Persist(sequence, HardStateChange.COMMIT, new HardState(1, 0, index),
                SnapshotMeta.NONE, List.of(), List.of());
    }

    private static Persist says(long sequence, HardStateChange change) {
        return new Persist(sequence, change, new HardState(1, 0, 7), SnapshotMeta.NONE, List.of(),
                List.of(Message.AppendResponse.accept(1, 2, 1, 7)));
    }

    private static Persist entry(long sequence, long index) {
        Entry entry = new Entry(1, index, EntryKind.NORMAL, Payload.EMPTY);
        return new Persist(sequence, HardStateChange.NONE, new HardState(1, 0, 7),
                SnapshotMeta.NONE, List.of(entry), List.of());
    }
}
