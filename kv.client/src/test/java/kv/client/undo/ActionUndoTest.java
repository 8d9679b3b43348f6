package kv.client.undo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.client.copy.CopyOptions;
import kv.client.copy.KeyWrite;
import kv.client.copy.Outcome;
import kv.client.copy.Outcomes;
import kv.client.copy.TreeCopy;
import kv.client.keys.KeyOutcomeCounts;
import kv.client.keys.KeyRange;
import kv.client.keys.MemoryKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The cases that a real cluster rarely shows; `UndoModelIT` has the others.
class ActionUndoTest implements Outcomes {

    private static final TreeCopy RENAME = new TreeCopy(
            ByteString.copyFromUtf8("/a/"), ByteString.copyFromUtf8("/b/"), false, true);

    private final MemoryKeys keys = new MemoryKeys();
    private Journal journal = Journal.of(RENAME);

    @Override
    public void add(Outcome outcome, ByteString key) {
        // the journal needs only the transactions
    }

    @Override
    public void onTransaction(List<KeyWrite> writes, OptionalLong revision) {
        journal.add(writes, revision);
    }

    private void rename() {
        RENAME.run(keys, new CopyOptions(true, false, 128), this);
    }

    private String undo() {
        var counts = new KeyOutcomeCounts<UndoEffect>();
        new ActionUndo(keys, keys, journal, lease -> true, false,
                (effect, key) -> counts.add(effect)).run();
        return counts.text();
    }

    /// Each 64 keys take three transactions: two read, and one writes.
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"TIMEOUT | Keys: 64 moved back, 36 unknown outcome",
        "PERMISSION_DENIED | Keys: 64 moved back"})
    void undoesAPartialResult(ErrorCode failure, String effects) {
        keys.put(IntStream.range(0, 100).mapToObj(n -> "/a/" + n + "=x").toArray(String[]::new));
        List<String> before = keys.texts();
        keys.beforeTransaction(6, () -> {
            throw new KvException(failure);
        });
        assertThrows(KvException.class, this::rename);

        assertEquals(effects, undo());
        assertEquals(before, keys.texts());
    }

    @ParameterizedTest
    @CsvSource({"/a/1, '[/a/1=theirs, /b/1=mine]'", "/b/1, [/b/1=theirs]"})
    void keepsAWriteBetweenItsReadsAndItsTransaction(String key, String result) {
        keys.put("/a/1=mine");
        rename();
        keys.beforeTransaction(3, () -> keys.put(key + "=theirs"));

        assertEquals("Keys: 1 changed since", undo());
        assertEquals(result, keys.texts().toString());
    }

    private void deleteFolder(String... names) {
        keys.delete(names);
        journal = Journal.of(List.of(new Journal.Deletion(
                KeyRange.prefix(RENAME.from()), keys.revision(), names.length)));
    }

    /// The third transaction writes; before the first, the history has not been read.
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aKeyThatWasWrittenAndDeletedSinceStaysDeleted(int transaction) {
        keys.put("/a/1=x", "/a/2=y");
        deleteFolder("/a/1", "/a/2");
        keys.beforeTransaction(transaction, () -> keys.put("/a/1=theirs").delete("/a/1"));

        assertEquals("Keys: 1 restored, 1 changed since", undo());
        assertEquals(List.of("/a/2=y"), keys.texts());
    }

    /// The new name was missing, had the same value, or another one, which needs one more read.
    @ParameterizedTest
    @CsvSource({"/c=z, 1", "/c=z, 3", "/b/1=x, 3", "/b/1=z, 4"})
    void aKeyDoesNotMoveBackToANameThatWasDeletedSince(String other, int transaction) {
        keys.put("/a/1=x", other);
        rename();
        List<String> renamed = keys.texts();
        keys.beforeTransaction(transaction, () -> keys.put("/a/1=theirs").delete("/a/1"));

        assertEquals("Keys: 1 changed since", undo());
        assertEquals(renamed, keys.texts());
    }

    @Test
    void aKeyDoesNotMoveBackIfACompactionHidesSuchADeletion() {
        keys.put("/a/1=x");
        rename();
        keys.put("/a/1=theirs").delete("/a/1").put("/c=z").compactChanges();

        assertEquals("Keys: 1 compacted", undo());
        assertEquals(List.of("/b/1=x", "/c=z"), keys.texts());
    }

    @Test
    void aLockIsNeitherMovedNorRestored() {
        keys.put("/a/1=x").putLeased("/a/lock/1f", 0x1f);
        rename();
        assertEquals(List.of("/a/lock/1f=", "/b/1=x"), keys.texts());

        deleteFolder("/a/lock/1f");
        assertEquals("Keys: 1 lock", undo());
        assertEquals(List.of("/b/1=x"), keys.texts());
    }

    @Test
    void splitsLargeValuesButNeverThoseOfOneKey() {
        String large = "x".repeat(900_000);
        keys.put("/a/1=a", "/a/2=b", "/a/3=y" + large, "/b/1=" + large, "/b/2=" + large,
                "/b/3=" + large);
        rename();

        assertEquals("Keys: 2 moved back, 1 too large", undo());
        assertEquals(0, keys.get("/a/3").getModRevision());
    }

    @Test
    void aRepetitionContinuesTheJournal() {
        keys.put("/a/1=x");
        rename();
        Journal first = journal;
        journal = Journal.of(RENAME);
        keys.put("/a/2=y");
        rename();

        journal = first.followedBy(journal);

        assertEquals("Keys: 2 moved back", undo());
    }

    @Test
    void aDeletionIsNotUndoneInAnotherHistory() {
        keys.put("/a/1=x");
        rename();

        journal = Journal.of(List.of(new Journal.Deletion(KeyRange.prefix(RENAME.from()), 3, 2)));
        assertEquals("Keys: 1 changed since", undo());
        assertEquals(List.of("/b/1=x"), keys.texts());
    }

    @Test
    void aJournalCountsTheNamesOfItsCopy() {
        var copy = new TreeCopy(ByteString.copyFrom(new byte[9_999]), RENAME.to(), true, false);
        assertEquals(10_002, Journal.of(copy).sizeBytes());
    }

    @Test
    void aJournalGivesUpAtItsLimit() {
        List<KeyWrite> writes = new ArrayList<>();
        for (int n = 0; n < 9; n++) {
            writes.add(new KeyWrite(
                    ByteString.copyFromUtf8(n + "k".repeat(1 << 20)), Outcome.CREATED, 0));
        }

        journal.add(writes, OptionalLong.of(2));

        assertFalse(journal.isComplete());
        assertEquals(0, journal.entries().size());
    }
}
