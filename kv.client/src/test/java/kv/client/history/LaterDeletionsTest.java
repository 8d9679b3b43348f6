package kv.client.history;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import kv.client.history.LaterDeletions.Answer;
import kv.client.keys.KeyRange;
import kv.client.keys.MemoryKeys;
import org.junit.jupiter.api.Test;

class LaterDeletionsTest {

    private final MemoryKeys keys = new MemoryKeys();
    private final LaterDeletions later =
            new LaterDeletions(keys, keys, KeyRange.prefix(copyFromUtf8("/")), 1);

    @Test
    void readsTheHistoryInPartsIfItsKeysDoNotFit() {
        List<String> names =
                IntStream.range(10, 30).mapToObj(n -> "/" + n + "k".repeat(1 << 19)).toList();
        keys.put(names.stream().map(name -> name + "=").toArray(String[]::new))
                .delete(names.toArray(String[]::new));

        for (String name : names) {
            assertEquals(Answer.YES, later.after(copyFromUtf8(name), 2));
            assertEquals(Answer.NO, later.after(copyFromUtf8(name), 3));
        }
        assertEquals(3, keys.historyReads());
        assertEquals(Answer.YES, later.after(copyFromUtf8(names.getFirst()), 2));
    }

    @Test
    void needsNoHistoryWhileNobodyElseWrites() {
        assertEquals(Answer.NO, later.after(copyFromUtf8("/a"), 1));
        keys.put("/a=1");
        assertEquals(Set.of(), later.takeBack(2, List.of(copyFromUtf8("/a"))));
        assertEquals(0, keys.historyReads());
    }

    @Test
    void looksAgainAfterABatchWithoutNewKeys() {
        assertEquals(Answer.NO, later.after(copyFromUtf8("/a"), 1));
        keys.put("/b=1").delete("/b");
        later.takeBack(0, List.of());
        assertEquals(Answer.YES, later.after(copyFromUtf8("/b"), 1));
    }

    @Test
    void takesBackOnlyItsOwnWrite() {
        keys.put("/a=theirs").delete("/a").put("/a=mine").put("/a=newer");
        assertEquals(Set.of(), later.takeBack(4, List.of(copyFromUtf8("/a"))));
        assertEquals(List.of("/a=newer"), keys.texts());
    }
}
