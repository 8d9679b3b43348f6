package kv.member.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kv.member.consensus.command.CommandPayload;
import kv.member.log.LoggedLines;
import kv.member.loop.Clock;
import kv.member.loop.Stopwatch;
import kv.member.loop.Wakeup;
import kv.member.storage.UnsyncedFiles;
import kv.raft.model.ConfState;
import kv.raft.model.Entry;
import kv.raft.model.EntryId;
import kv.raft.model.EntryKind;
import kv.raft.model.HardState;
import kv.raft.model.Payload;
import kv.raft.model.Ready;
import kv.raft.model.SnapshotMeta;
import kv.store.file.DiskFiles;
import kv.store.wal.OpenedWal;
import kv.store.wal.Wal;
import kv.store.wal.WalContents;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalPosition;
import kv.store.wal.WalState;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Nothing is reported as durable before the log on disk has it.
class WalLoopTest {

    private static final ConfState VOTERS = ConfState.ofVoters(1);

    @TempDir
    private Path temp;
    private WalDirectory directory;
    private Wal wal;
    private WalLoop loop;
    /// Each event that the loop has reported, with the newest durable entry at that moment.
    private final List<String> reports = new ArrayList<>();
    private final List<Long> batchesAtReports = new ArrayList<>();
    private int syncCount;
    private long sequence;

    @BeforeEach
    void createLog() {
        directory = new WalDirectory(
                new UnsyncedFiles(DiskFiles.INSTANCE), temp.resolve("wal"), 4 << 10);
        wal = Wal.create(directory, ByteString.EMPTY);
        loop = startLoop();
    }

    @AfterEach
    void closeLog() {
        wal.close();
    }

    @Test
    void writesThatWaitTogetherShareASyncAndAreReportedAfterIt() {
        append(1, 1);
        append(2, 1);
        writeCommit(2);
        assertEquals(0, loop.durableIndex());

        assertEquals(3, loop.doWork(0));

        assertEquals(List.of("Persisted[sequence=3] at 2"), reports);
        assertEquals(List.of(1, 2L), List.of(syncCount, loop.durableIndex()));
        assertTrue(loop.writtenBytes() > 0);
        assertEquals(2, startLoop().durableIndex());
    }

    @Test
    void aCommitIndexAloneCostsNoSyncButIsDurableAfterAStop() {
        append(1, 1);
        loop.doWork(0);
        writeCommit(1);
        loop.doWork(0);
        assertEquals(1, syncCount);

        loop.onClose();

        assertEquals(new WalState(1, 7, 1), reopen(WalPosition.START).state());
    }

    @Test
    void aStopWritesWhatStillWaits() {
        append(1, 5);

        loop.onClose();

        Entry stored = WalLoop.decode(reopen(WalPosition.START).entries()).getFirst();
        assertEquals(List.of(new EntryId(1, 1), 5),
                List.of(stored.id(), stored.payload().sizeBytes()));
    }

    @Test
    void aCommitIndexThatAChangeOfMembersWaitsForIsSyncedAndReportedOnce() {
        append(1, 1);
        loop.doWork(0);
        reports.clear();

        loop.syncCommit(new HardState(1, 7, 1));
        loop.doWork(0);
        assertEquals(2, syncCount);
        append(2, 1);
        loop.doWork(0);

        assertEquals(List.of("CommitDurable[index=1] at 1", "Persisted[sequence=2] at 2"), reports);
    }

    @Test
    void aSnapshotReplacesTheLogAfterTheWritesBeforeItAreReported() {
        append(1, 1);
        loop.write(new Ready.Persist(++sequence, Ready.HardStateChange.COMMIT,
                new HardState(1, 7, 9), new SnapshotMeta(9, 1, VOTERS), List.of(), List.of()));
        append(10, 1);

        loop.doWork(0);

        assertEquals(List.of("Persisted[sequence=1] at 1", "Persisted[sequence=3] at 10"), reports);
        loop.onClose();
        assertEquals(1, reopen(new WalPosition(9, 1)).entries().size());
    }

    @Test
    void aMarkIsRecordedAndFreesTheSegmentsBeforeItExceptSpareOnes() {
        for (int index = 1; index <= 6; index++) {
            append(index, 5_000);
            loop.doWork(0);
        }
        loop.keepSpareSegments(1);

        loop.mark(new SnapshotMeta(5, 1, VOTERS), 5);
        loop.doWork(0);

        assertEquals(List.of(), wal.read(1, 2, 1));
        assertEquals(1, wal.read(4, 5, 1).size(), "a spare segment");
        loop.onClose();
        assertTrue(Wal.findSnapshot(directory, new WalPosition(5, 1)).isPresent());
    }

    @Test
    void entriesAreReadBackAsTheyWereWritten() {
        append(1, 0);
        append(2, 3);
        loop.doWork(0);
        reports.clear();

        loop.read(new LogTail.Missing(1, 3, 1 << 20));
        loop.doWork(0);

        assertEquals(List.of(new RaftEvent.Loaded(List.of(entry(1, 0), entry(2, 3))) + " at 2"),
                reports);
    }

    /// The detection of a stalled disk polls the number of the current batch, and compares it with
    /// the previous one.
    @Test
    void eachBatchHasANumberOfItsOwnWhileItIsWritten() {
        for (int index = 1; index <= 3; index++) {
            writeCommit(0);
            append(index, 1);
            loop.doWork(0);
            loop.doWork(0);
            assertEquals(0, loop.currentBatch());
        }

        assertEquals(3, batchesAtReports.stream().filter(batch -> batch != 0).distinct().count());
    }

    @Test
    void logsSyncsOfOverOneSecondAtALimitedRate() {
        var clock = new SteppingClock();
        var watch = new Stopwatch(clock, value -> { });
        loop = new WalLoop(wal, event -> { }, watch, watch, Wakeup.NONE);
        try (var log = new LoggedLines(WalLoop.class)) {
            int index = 0;
            // Each batch reads the clock three times, and the last step is its sync.
            for (long syncMs : List.of(1_000, 1_500, 1_600, 1_700, 1_800)) {
                clock.stepNs = syncMs * 1_000_000;
                append(++index, 1);
                loop.doWork(0);
            }
            assertEquals(List.of(
                    "slow fdatasync {\"took\":\"1.5s\",\"expected-duration\":\"1s\"}",
                    "slow fdatasync {\"took\":\"1.8s\",\"expected-duration\":\"1s\"}"),
                    log.lines());
        }
    }

    @Test
    void onlySmallSyncsMeasureTheDelayOfTheDisk() {
        var clock = new SteppingClock();
        var watch = new Stopwatch(clock, value -> { });
        loop = new WalLoop(wal, event -> { }, watch, watch, Wakeup.NONE);
        int index = 0;
        for (int kib : List.of(600, 600, 1_100, 1_100)) {
            clock.stepNs = kib;
            loop.write(new Ready.Persist(++index, Ready.HardStateChange.NONE, HardState.EMPTY,
                    SnapshotMeta.NONE, List.of(new Entry(1, index, EntryKind.NORMAL,
                            CommandPayload.ofBytes(new byte[kib << 10]))), List.of()));
            loop.doWork(0);
        }
        assertEquals(600, loop.syncNs());
    }

    @Test
    void theSyncOfAStopIsABatchToo() {
        List<Long> batches = new ArrayList<>();
        var watch = new Stopwatch(Clock.SYSTEM, value -> batches.add(loop.currentBatch()));
        loop = new WalLoop(wal, event -> { }, watch, watch, Wakeup.NONE);
        loop.onClose();
        assertEquals(List.of(1L, 1L), batches);
        assertEquals(0, loop.currentBatch());
    }

    private static final class SteppingClock implements Clock {

        private long nowNs;
        private long stepNs;

        @Override
        public long nowNs() {
            nowNs += stepNs;
            return nowNs;
        }

        @Override
        public long unixMs() {
            return 0;
        }
    }

    private WalLoop startLoop() {
        return new WalLoop(wal, event -> {
            reports.add(event + " at " + wal.durableIndex());
            batchesAtReports.add(loop.currentBatch());
        }, new Stopwatch(Clock.SYSTEM, value -> { }),
                new Stopwatch(Clock.SYSTEM, value -> syncCount++),
                Wakeup.NONE);
    }

    private static Entry entry(long index, int bytes) {
        return new Entry(1, index, EntryKind.NORMAL,
                bytes == 0 ? Payload.EMPTY : CommandPayload.ofBytes(new byte[bytes]));
    }

    private void append(long index, int bytes) {
        loop.write(new Ready.Persist(++sequence, index == 1
                ? Ready.HardStateChange.TERM_OR_VOTE : Ready.HardStateChange.NONE,
                new HardState(1, 7, 0), SnapshotMeta.NONE, List.of(entry(index, bytes)),
                List.of()));
    }

    private void writeCommit(long commit) {
        loop.write(new Ready.Persist(++sequence, Ready.HardStateChange.COMMIT,
                new HardState(1, 7, commit), SnapshotMeta.NONE, List.of(), List.of()));
    }

    private WalContents reopen(WalPosition from) {
        OpenedWal opened = Wal.open(directory, from, from.index());
        wal = opened.wal();
        return opened.contents();
    }
}
