package kv.store.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Damages a log of several segments, in which each batch has one entry.
class SalvagedLogTest {

    private static final int LAST = 65;
    private static final ByteString METADATA = ByteString.copyFromUtf8("ids");

    @TempDir
    Path temp;

    private WalDirectory directory;

    @BeforeEach
    void write() {
        directory = write("wal", METADATA);
    }

    private WalDirectory write(String name, ByteString metadata) {
        WalDirectory log = new WalDirectory(
                UnsyncedFiles.create(), temp.resolve(name), 4 << 10);
        try (Wal wal = Wal.create(log, metadata)) {
            for (EncodedEntry entry : entries(1, LAST)) {
                wal.append(List.of(entry), new WalState(2, 7, entry.index() - 1));
                wal.sync();
            }
        }
        return log;
    }

    private static List<EncodedEntry> entries(long first, long last) {
        return LongStream.rangeClosed(first, last).mapToObj(index -> EncodedEntry.of(index, 2, 0,
                ("<" + index + ">" + "x".repeat(150)).getBytes(StandardCharsets.US_ASCII)))
                .toList();
    }

    private SalvagedLog after(long index) {
        return SalvagedLog.read(directory, new WalPosition(index, index == 0 ? 0 : 2));
    }

    /// Overwrites bytes of the log, starting at the content of the entry with this index.
    private void damage(long index, byte[] bytes) throws IOException {
        for (Path file : directory.segmentFiles()) {
            byte[] content = Files.readAllBytes(file);
            int at = new String(content, StandardCharsets.ISO_8859_1).indexOf("<" + index + ">");
            if (at >= 0) {
                System.arraycopy(bytes, 0, content, at, bytes.length);
                Files.write(file, content);
            }
        }
    }

    @Test
    void readsAWholeLog() {
        SalvagedLog log = after(10);
        assertEquals(new SalvagedLog.Tail(entries(11, LAST), LAST - 1, true), log.tail());
        assertEquals(List.of(), log.damage());
        assertEquals(Optional.of(METADATA), log.metadata());
    }

    @Test
    void damageUpToThePositionCostsNothing() throws IOException {
        damage(3, new byte[600]);
        damage(50, new byte[] {'!'});
        SalvagedLog log = after(50);
        assertEquals(new SalvagedLog.Tail(entries(51, LAST), LAST - 1, true), log.tail());
        assertEquals(2, log.damage().size());
        assertTrue(log.damage().getFirst().contains(".wal at offset "), log.damage()::toString);
    }

    @Test
    void theTailEndsAtDamageAndIgnoresLaterCommits() throws IOException {
        damage(30, new byte[] {'!'});
        SalvagedLog log = after(10);
        assertEquals(new SalvagedLog.Tail(entries(11, 29), 28, false), log.tail());
        assertEquals(new WalPosition(LAST, 2), log.lastPosition());
        assertTrue(log.endIntact());
    }

    @Test
    void anIncompleteWriteIsNoDamage() throws IOException {
        damage(LAST, new byte[600]);
        SalvagedLog log = after(10);
        assertEquals(new SalvagedLog.Tail(entries(11, LAST - 1), LAST - 2, true), log.tail());
        assertTrue(log.tornTail().isPresent());
        assertEquals(List.of(), log.damage());
    }

    @Test
    void continuesAfterAMissingSegment() throws IOException {
        Files.delete(directory.segmentFiles().get(1));
        assertFalse(after(0).tail().complete());
        assertEquals(new SalvagedLog.Tail(entries(56, LAST), LAST - 1, true), after(55).tail());
    }

    @Test
    void ignoresTheSegmentOfAnotherMember() throws IOException {
        Files.copy(write("other", ByteString.copyFromUtf8("idz")).segmentFiles().getLast(),
                directory.segmentFiles().getLast(), StandardCopyOption.REPLACE_EXISTING);
        assertFalse(after(LAST - 1).tail().complete());
    }

    @Test
    void aLogThatDoesNotFitThePositionIsNotWhole() {
        for (WalPosition from : List.of(new WalPosition(LAST + 1, 2), new WalPosition(9, 1))) {
            SalvagedLog log = SalvagedLog.read(directory, from);
            assertEquals(new SalvagedLog.Tail(List.of(), 0, false), log.tail());
            assertEquals(1, log.damage().size());
        }
    }

    @Test
    void randomDamageNeverGivesWrongEntriesOrHidesALoss() throws IOException {
        Random random = new Random(1);
        List<Path> files = directory.segmentFiles();
        for (int round = 0; round < 400; round++) {
            Path file = files.get(random.nextInt(files.size()));
            byte[] whole = Files.readAllBytes(file);
            byte[] noise = new byte[1 + random.nextInt(round % 2 == 0 ? 2 : 700)];
            random.nextBytes(noise);
            Files.write(file, ByteBuffer.wrap(whole.clone())
                    .put(random.nextInt(whole.length - noise.length), noise).array());
            int from = random.nextInt(LAST);
            SalvagedLog.Tail tail = after(from).tail();
            long last = tail.complete() ? LAST : from + tail.entries().size();
            assertEquals(entries(from + 1, last), tail.entries(), "round " + round);
            Files.write(file, whole);
        }
    }
}
