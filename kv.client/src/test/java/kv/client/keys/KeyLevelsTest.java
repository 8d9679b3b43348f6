package kv.client.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import kv.client.keys.Found.Name;
import org.junit.jupiter.api.Test;

class KeyLevelsTest {

    private final TreeSet<ByteString> keys =
            new TreeSet<>(ByteString.unsignedLexicographicalComparator());
    private final AtomicInteger reads = new AtomicInteger();

    private void put(String key) {
        keys.add(ByteString.copyFromUtf8(key));
    }

    private Found find(String prefix) {
        AtomicReference<Found> found = new AtomicReference<>();
        var levels = new KeyLevels(
                ByteString.copyFromUtf8(prefix), this::read, ByteString::toStringUtf8);
        levels.search(now -> {
            found.set(now);
            return true;
        });
        return found.get();
    }

    private List<ByteString> read(ByteString from, ByteString end, int limit) {
        reads.incrementAndGet();
        boolean endless = end.equals(ByteString.copyFrom(new byte[1]));
        return (endless ? keys.tailSet(from) : keys.subSet(from, end))
                .stream().limit(limit).toList();
    }

    private static List<String> texts(Found found) {
        return found.names().stream().map(Name::text).toList();
    }

    @Test
    void findsTheNextLevelWithFewReads() {
        for (int i = 0; i < 100_000; i++) {
            put("/" + (i % 2 == 0 ? "prod" : "staging") + "/service-" + i % 10 + "/host-" + i);
        }
        assertEquals(List.of("/prod/", "/staging/"), texts(find("/")));
        assertEquals(List.of("/prod/", "/staging/"), texts(find("")));
        assertEquals(5, texts(find("/prod/service-")).size());
        assertTrue(reads.get() < 20, reads.toString());
    }

    @Test
    void knowsWhatUnknownNamesBeginWith() {
        IntStream.range(1000, 2000).forEach(i -> put("/host-" + i + "/a"));
        Found found = find("/");
        assertFalse(found.complete());
        assertEquals(KeyLevels.MOST, found.names().size());
        assertEquals("/host-1", found.common());
        put("/zone/a");
        assertEquals("/", find("/").common());
    }

    @Test
    void theCommonBeginningEndsNotInsideACharacter() {
        IntStream.range(100, 200).forEach(i -> put("app/" + (i < 150 ? "è" : "é") + i));
        assertEquals("app/", find("app/").common());
    }

    /// Compares the result with that of a search through all keys.
    @Test
    void findsEachNameOnce() {
        Random random = new Random(17);
        for (int round = 0; round < 300; round++) {
            keys.clear();
            for (int i = random.nextInt(60); i > 0; i--) {
                put(text(random, 6));
            }
            String prefix = text(random, 2);
            List<String> all = keys.stream().map(ByteString::toStringUtf8)
                    .filter(key -> key.startsWith(prefix))
                    .map(key -> key.substring(0, 1 + (key.indexOf('/', Math.max(1,
                            prefix.length())) < 0 ? key.length() - 1
                            : key.indexOf('/', Math.max(1, prefix.length())))))
                    .distinct().toList();
            assertEquals(all, texts(find(prefix)), prefix + " of " + keys.size());
        }
    }

    private static String text(Random random, int most) {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(most) + 1; i > 0; i--) {
            text.append("ab/".charAt(random.nextInt(3)));
        }
        return text.toString();
    }
}
