package kv.store.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import kv.store.file.StoreRefusal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The order in which the log writes, syncs and renames, on which its durability depends.
class WalSyncTest {

    private static final int SEGMENT_BYTES = 4 << 10;
    private static final String BATCH = "write 0.wal, sync 0.wal";
    private static final String START = "sync 0.wal, syncDirectory wal";

    private final FileJournal journal = new FileJournal();
    private WalDirectory directory;
    private Wal wal;
    private String creation;

    @BeforeEach
    void create(@TempDir Path folder) {
        directory = new WalDirectory(journal.files(), folder.resolve("wal"), SEGMENT_BYTES);
        wal = Wal.create(directory, ByteString.copyFromUtf8("ids"));
        creation = journal.take();
    }

    @AfterEach
    void close() {
        wal.close();
        assertEquals(0, journal.openFileCount());
    }

    private void append(long index, int sizeBytes) {
        byte[] content = new byte[sizeBytes];
        Arrays.fill(content, (byte) 1);
        wal.append(List.of(EncodedEntry.of(index, 1, 0, content)), null);
    }

    private static WalSnapshot snapshot(long index) {
        return new WalSnapshot(index, 1, ByteString.EMPTY);
    }

    /// Opens the log again, without repairing it.
    private WalContents reopen() {
        wal.close();
        journal.take();
        OpenedWal opened = Wal.check(directory, WalPosition.START, 0);
        wal = opened.wal();
        return opened.contents();
    }

    @Test
    void aNewLogIsDurableBeforeItGetsItsName() {
        assertEquals("extend 0.tmp, write 0.tmp, syncAll 0.tmp, rename 0.tmp, syncDirectory wal, "
                + START, creation);
    }

    @Test
    void aLogMayBeginAfterASnapshot(@TempDir Path folder) {
        var other = new WalDirectory(journal.files(), folder.resolve("wal"), SEGMENT_BYTES);
        Wal.createAfter(other, wal.metadata(), snapshot(5), new WalState(1, 0, 5));
        assertEquals(creation, journal.take() + ", " + START);
        assertEquals(Optional.of(snapshot(5)), Wal.findSnapshot(other, snapshot(5).position()));
    }

    @Test
    void aBatchIsDurableAfterOneWriteAndOneSync() {
        append(1, 10);
        append(2, 10);
        wal.write();
        assertEquals("write 0.wal", journal.take());
        assertEquals(0, wal.durableIndex());

        wal.sync();
        wal.append(List.of(), WalState.NONE);
        wal.sync();
        assertEquals("sync 0.wal", journal.take());
        assertEquals(2, wal.durableIndex());

        append(2, 10);
        assertEquals(1, wal.durableIndex());
    }

    @Test
    void aStartSyncsWhatItHasReadAndKeepsItsState() {
        append(1, 10);
        wal.sync();
        journal.take();
        wal.append(List.of(), new WalState(2, 7, 1));
        wal.sync();
        assertEquals(BATCH, journal.take());

        reopen();
        wal.append(List.of(), null);
        wal.sync();
        assertEquals(START, journal.take());
        assertEquals(List.of(1L, 1L), List.of(wal.durableIndex(), wal.commitIndex()));
    }

    @Test
    void aFullSegmentIsDurableBeforeItsSuccessorExists() {
        append(1, SEGMENT_BYTES);
        wal.sync();
        assertEquals("write 0.wal, truncate 0.wal, sync 0.wal, extend 1.tmp, write 1.tmp,"
                + " syncAll 1.tmp, rename 1.tmp, syncDirectory wal", journal.take());

        append(2, 10);
        wal.sync();
        assertEquals("write 1.wal, sync 1.wal", journal.take());
    }

    @Test
    void aSegmentIsReleasedOnlyWhenItsSuccessorCanStandAlone() {
        var voted = new WalState(1, 7, 0);
        wal.append(List.of(), voted);
        append(1, SEGMENT_BYTES);
        wal.sync();
        append(2, 10);
        wal.saveSnapshot(snapshot(2));
        wal.releaseBelow(1);
        wal.releaseBelow(2, 1);
        assertEquals(2, directory.segments().size());
        assertEquals(2, wal.read(1, 3, Long.MAX_VALUE).size());

        wal.releaseBelow(2);
        assertEquals(1, directory.segments().size());
        assertEquals(List.of(), wal.read(1, 2, Long.MAX_VALUE));
        wal.close();
        WalContents left = Wal.inspect(directory, 0, entry -> true);
        assertEquals(voted, left.state());
        assertEquals(wal.metadata(), left.metadata());
    }

    @Test
    void aSnapshotBeyondTheEndIsDurableAndRestartsTheLog() {
        append(1, 10);
        wal.saveSnapshot(snapshot(5));
        wal.saveSnapshot(snapshot(3));
        assertEquals(BATCH + ", " + BATCH, journal.take());
        assertEquals(5, wal.durableIndex());
        assertEquals(List.of(), wal.read(1, 2, Long.MAX_VALUE));
    }

    @Test
    void aSnapshotThatReplacesAllEntriesIsABatchOfItsOwn() {
        append(1, 10);
        append(2, 10);
        wal.beginAnew(snapshot(1));
        assertEquals(BATCH + ", " + BATCH, journal.take());
        assertEquals(1, wal.durableIndex());
        assertEquals(List.of(), wal.read(1, 2, Long.MAX_VALUE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"entry", "snapshot", "anew", "open"})
    void aTornEndIsRemovedDurablyBeforeTheFirstWrite(String first) throws IOException {
        append(1, 2_000);
        wal.write();
        try (FileChannel segment = openSegment()) {
            segment.write(ByteBuffer.allocate(2_048), 512);
        }
        Path unfinished = Files.createFile(directory.path().resolve("1.tmp"));
        assertEquals(List.of(), reopen().entries());

        switch (first) {
            case "entry" -> append(1, 10);
            case "snapshot" -> wal.saveSnapshot(snapshot(1));
            case "anew" -> wal.beginAnew(snapshot(1));
            default -> {
                wal.close();
                wal = Wal.open(directory, WalPosition.START, 0).wal();
            }
        }
        String calls = journal.take().replace(", " + BATCH, "");
        assertTrue(calls.endsWith(".broken, truncate 0.wal, extend 0.wal, syncAll 0.wal"), calls);
        assertFalse(Files.exists(unfinished));
        wal.repair();
        assertEquals("", journal.take());
    }

    @Test
    void aShortSegmentGetsItsFullSize() throws IOException {
        try (FileChannel segment = openSegment()) {
            segment.truncate(wal.sizeBytes());
        }
        reopen();
        wal.repair();
        assertEquals(START + ", extend 0.wal, syncAll 0.wal", journal.take());
    }

    @Test
    void aRefusedStartLeavesNoFileOpen() throws IOException {
        wal.close();
        assertThrows(StoreRefusal.class, () -> Wal.check(directory, WalPosition.START, 1));
        Files.createDirectories(directory.path().resolve("1.tmp/undeletable"));
        assertThrows(StoreRefusal.class, () -> Wal.open(directory, WalPosition.START, 0));
        assertEquals(0, journal.openFileCount());
    }

    @Test
    void aBatchMayBeLargerThanTheBuffer() {
        // The third exceeds the buffer only by a few bytes of its frame.
        List<Integer> sizes = List.of(600 << 10, 600 << 10, (1 << 20) - 26, 3 << 20);
        for (int i = 0; i < sizes.size(); i++) {
            append(i + 1, sizes.get(i));
        }
        wal.sync();
        assertEquals(sizes.stream().mapToInt(size -> size).sum(), wal.writtenBytes(), 500.0);
        assertEquals(sizes,
                reopen().entries().stream().map(entry -> entry.content().length).toList());
    }

    private FileChannel openSegment() throws IOException {
        return FileChannel.open(directory.segmentFiles().getLast(), StandardOpenOption.WRITE);
    }
}
